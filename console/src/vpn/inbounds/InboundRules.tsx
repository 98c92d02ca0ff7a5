import { apiPath } from "~/platform/api/paths";
import type { Inbound } from "~/platform/api/types/vpn";
import { FieldRow } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { Switch } from "~/platform/ui/Switch";
import { span } from "~/platform/util/time";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useEdit } from "~/platform/forms/useEdit";
import { useEditForm } from "~/platform/forms/useForm";

const IDLE_SECONDS = [60, 300, 600, 1800, 3600, 14_400, 86_400];
const LOG_SECONDS = [0, 3600, 86_400, 259_200, 604_800];

/** An inbound's settings against abuse. */
export default function InboundRules({ item, onClose }: { item: Inbound; onClose(): void }) {
  const form = useEditForm("UpdateInboundRequest", item);
  const edit = useEdit("inbounds", item, apiPath("inbounds/{inbound}", item.id), onClose);
  const { allowSmtp, connectionLogSeconds } = form.values;
  return (
    <FormDialog
      scope="topology"
      title={`Abuse controls of ${item.name}`}
      description="Changes apply to new connections."
      submit="Save"
      form={form}
      action={edit}
      onClose={onClose}
    >
      <Switch
        label="Block outgoing mail (port 25)"
        checked={!allowSmtp}
        onChange={(block) => form.set("allowSmtp", !block)}
      />
      <form.Fixed name="allowSmtp" value={allowSmtp} />
      <form.Switch name="blockTorrents" label="Block torrents" />
      <form.Text name="blockedPorts" label="Blocked ports" help />
      <form.Area
        name="blockedDomains"
        label="Blocked domains"
        hint="One on each line. Their subdomains are blocked too."
      />
      <FieldRow>
        <form.Select
          name="idleTimeoutSeconds"
          label="Idle time-out"
          choices={durations(IDLE_SECONDS, form.initial.idleTimeoutSeconds)}
        />
        <form.Select
          name="connectionLogSeconds"
          label="Connection log"
          choices={durations(LOG_SECONDS, form.initial.connectionLogSeconds)}
        />
      </FieldRow>
      {connectionLogSeconds === 0 ? null : (
        <Notice tone="warn">
          The disk of {item.nodeName} will hold which user reached which address. Tell your users.
          Switching the log off erases it.
        </Notice>
      )}
    </FormDialog>
  );
}

/** The command line can set values between the usual ones. */
function durations(usual: readonly number[], current: number | null) {
  const choices = usual.map((value) => ({ value, label: value === 0 ? "Off" : span(value) }));
  return usual.includes(current ?? 0)
    ? choices
    : [...choices, { value: current, label: `${current} s` }];
}
