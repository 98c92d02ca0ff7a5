import { useState } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Panel } from "~/platform/api/types/vpn";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import { changeOf } from "~/vpn/users/bulk";
import { BulkDialog } from "~/vpn/users/BulkDialog";
import { Notice } from "~/platform/ui/Notice";
import { Switch } from "~/platform/ui/Switch";
import { day } from "~/platform/util/time";
import { plural } from "~/platform/util/words";

interface Props {
  item: Panel;
  onClose(): void;
}

export function RetireLinks(props: Props) {
  return (
    <Retire
      {...props}
      what="imported subscription URLs"
      action="retire-link"
      field="linkInUse"
      using={props.item.linksInUse}
      effect="These users then need their Covey subscription URL to update their apps."
    />
  );
}

export function RetireSecrets(props: Props) {
  return (
    <Retire
      {...props}
      what="imported secrets"
      action="retire-secrets"
      field="secretInUse"
      using={props.item.secretsInUse}
      effect="The panel's share links stop working until the app updates its subscription."
    />
  );
}

function Retire(
  props: Props & { what: string; action: string; field: string; using: number; effect: string },
) {
  const [all, setAll] = useState(false);
  const unused = all ? "" : `,imported.${props.field}=false`;
  const filter = `imported.panel=${props.item.name.replaceAll(",", "\\,")}${unused}`;
  return (
    <BulkDialog
      title={`Retire the ${props.what} of ${props.item.name}`}
      reason={undefined}
      change={() => changeOf({ action: props.action }, { filter })}
      onClose={props.onClose}
    >
      <Notice tone="warn">
        {props.effect} This cannot be undone. Covey knows only what was used since{" "}
        {day(props.item.createdAt)}.
      </Notice>
      <Switch
        label={`Include those in use (${plural(props.using, "user")})`}
        checked={all}
        onChange={setAll}
      />
    </BulkDialog>
  );
}

export function EditPanel({ item: panel, onClose }: Props) {
  const form = useForm("PanelRequest", panel);
  const action = useAction(sender("PATCH", apiPath("panels/{panel}", panel.id)), onClose);
  const expiry = panel.certificateExpiresAt;
  return (
    <FormDialog
      title={`Edit ${panel.name}`}
      submit="Save"
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Switch name="enabled" label="Answer imported subscription URLs" />
      <form.Area name="urls" label="Addresses" hint="One a line, without the token." mono />
      <form.Area
        name="certificate"
        label="New certificate"
        hint={
          expiry
            ? `In PEM. The current one expires on ${day(expiry)}.`
            : "In PEM. Without one, each node presents its own certificate."
        }
        mono
      />
      <form.Area name="privateKey" label="Its key" mono />
    </FormDialog>
  );
}

export function DeletePanel({ item: panel, onClose }: Props) {
  const action = useAction(sender("DELETE", apiPath("panels/{panel}", panel.id)), onClose);
  return (
    <FormDialog
      title={`Delete ${panel.name}`}
      submit="Delete panel"
      action={action}
      onClose={onClose}
    >
      <Notice tone="warn">
        The imported URLs of {plural(panel.links, "user")} and the imported secrets of{" "}
        {plural(panel.secrets, "user")} stop working for good. Users, routes and inbounds stay.
      </Notice>
    </FormDialog>
  );
}
