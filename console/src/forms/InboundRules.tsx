import { useState } from "react";
import { apiPath } from "~/api/paths";
import type { Inbound } from "~/api/types/vpn";
import { FieldRow, TextArea, TextField } from "~/ui/Field";
import { Notice } from "~/ui/Notice";
import { SelectField } from "~/ui/SelectField";
import { Switch } from "~/ui/Switch";
import { span } from "~/util/time";
import { FormDialog } from "./FormDialog";
import { fieldError } from "./useAction";
import { useEdit } from "./useEdit";
import { changed, useFields } from "./useFields";

const IDLE_SECONDS = [60, 300, 600, 1800, 3600, 14_400, 86_400];
const LOG_SECONDS = [0, 3600, 86_400, 259_200, 604_800];

/** An inbound's settings against abuse. */
export default function InboundRules(props: { item: Inbound; onClose(): void }) {
  const { item } = props;
  const [before] = useState(() => fieldsOf(item));
  const [fields, set] = useFields(before);
  const edit = useEdit("inbounds", item, apiPath("inbounds/{inbound}", item.id), props.onClose);
  const { problem } = edit.action;
  return (
    <FormDialog
      scope="topology"
      title={`Abuse controls of ${item.name}`}
      description="Changes apply to new connections."
      submit="Save"
      action={edit.action}
      fields={["blockedPorts", "blockedDomains"]}
      onSubmit={() => edit.save(changed(settings(before), settings(fields)))}
      onOverwrite={edit.overwrite}
      onClose={props.onClose}
    >
      <Switch label="Block outgoing mail (port 25)" checked={fields.smtp} onChange={set("smtp")} />
      <Switch label="Block torrents" checked={fields.torrents} onChange={set("torrents")} />
      <TextField
        label="Blocked ports"
        hint="For TCP and UDP, such as 23, 6881-6889."
        value={fields.ports}
        onChange={set("ports")}
        error={fieldError(problem, "blockedPorts")}
      />
      <TextArea
        label="Blocked domains"
        hint="One on each line. Their subdomains are blocked too."
        value={fields.domains}
        onChange={set("domains")}
        error={fieldError(problem, "blockedDomains")}
      />
      <FieldRow>
        <SelectField
          label="Idle time-out"
          value={fields.idle}
          choices={durations(IDLE_SECONDS, before.idle)}
          onChange={set("idle")}
        />
        <SelectField
          label="Connection log"
          value={fields.log}
          choices={durations(LOG_SECONDS, before.log)}
          onChange={set("log")}
        />
      </FieldRow>
      {fields.log === "0" ? null : (
        <Notice tone="warn">
          The disk of {item.nodeName} will hold which user reached which address. Tell your users.
          Switching the log off erases it.
        </Notice>
      )}
    </FormDialog>
  );
}

function fieldsOf(item: Inbound) {
  return {
    smtp: !item.allowSmtp,
    torrents: item.blockTorrents,
    ports: item.blockedPorts.join(", "),
    domains: item.blockedDomains.join("\n"),
    idle: String(item.idleTimeoutSeconds),
    log: String(item.connectionLogSeconds),
  };
}

function settings(fields: ReturnType<typeof fieldsOf>) {
  return {
    allowSmtp: !fields.smtp,
    blockTorrents: fields.torrents,
    blockedPorts: fields.ports.split(/[\s,]+/).filter(Boolean),
    blockedDomains: fields.domains.split(/[\s,]+/).filter(Boolean),
    idleTimeoutSeconds: Number(fields.idle),
    connectionLogSeconds: Number(fields.log),
  };
}

/** The command line can set values between the usual ones. */
function durations(usual: readonly number[], current: string) {
  const choices = usual.map((s) => ({ value: String(s), label: s === 0 ? "Off" : span(s) }));
  return usual.includes(Number(current))
    ? choices
    : [...choices, { value: current, label: `${current} s` }];
}
