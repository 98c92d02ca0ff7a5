import { useState } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Panel } from "~/api/types/vpn";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError, useAction } from "~/forms/useAction";
import { matching } from "~/pages/users/bulk";
import { BulkDialog } from "~/pages/users/BulkDialog";
import { TextArea } from "~/ui/Field";
import { Notice } from "~/ui/Notice";
import { Switch } from "~/ui/Switch";
import { day } from "~/util/time";
import { plural } from "~/util/words";

interface Props {
  panel: Panel;
  onClose(): void;
}

export function RetireLinks(props: Props) {
  return (
    <Retire
      {...props}
      what="old links"
      action="retire-link"
      field="linkInUse"
      using={props.panel.linksInUse}
      effect="These users then need their Covey link to update their apps."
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
      using={props.panel.secretsInUse}
      effect="Server lines from the panel stop working until the app updates its subscription."
    />
  );
}

function Retire(
  props: Props & { what: string; action: string; field: string; using: number; effect: string },
) {
  const [all, setAll] = useState(false);
  const filter = `imported.panel=${props.panel.name.replaceAll(",", "\\,")}${all ? "" : `,imported.${props.field}=false`}`;
  return (
    <BulkDialog
      title={`Retire the ${props.what} of ${props.panel.name}`}
      reason={undefined}
      request={async () => ({ action: props.action, items: await matching(filter) })}
      onClose={props.onClose}
    >
      <Notice tone="warn">
        {props.effect} This cannot be undone. Covey knows only what was used since{" "}
        {day(props.panel.createdAt)}.
      </Notice>
      <Switch
        label={`Include those in use (${plural(props.using, "user")})`}
        checked={all}
        onChange={setAll}
      />
    </BulkDialog>
  );
}

export function EditPanel({ panel, onClose }: Props) {
  const [enabled, setEnabled] = useState(panel.enabled);
  const [urls, setUrls] = useState(panel.urls.join("\n"));
  const [certificate, setCertificate] = useState("");
  const [privateKey, setPrivateKey] = useState("");
  const action = useAction(sender("PATCH", apiPath("panels/{panel}", panel.id)), onClose);
  const save = () =>
    void action.run({
      enabled,
      urls: urls.split(/\s+/).filter(Boolean),
      certificate: certificate || undefined,
      privateKey: privateKey || undefined,
    });
  return (
    <FormDialog
      title={`Edit ${panel.name}`}
      submit="Save"
      action={action}
      fields={["urls", "privateKey"]}
      onSubmit={save}
      onClose={onClose}
    >
      <Switch label="Answer old links" checked={enabled} onChange={setEnabled} />
      <TextArea
        label="Addresses"
        hint="One a line, without the token."
        value={urls}
        onChange={setUrls}
        error={fieldError(action.problem, "urls")}
        mono
      />
      <TextArea
        label="New certificate"
        hint={
          panel.certificateExpiresAt
            ? `In PEM. The present one ends on ${day(panel.certificateExpiresAt)}.`
            : "In PEM. Without one, each node shows its own."
        }
        value={certificate}
        onChange={setCertificate}
        mono
      />
      <TextArea
        label="Its key"
        value={privateKey}
        onChange={setPrivateKey}
        error={fieldError(action.problem, "privateKey")}
        mono
      />
    </FormDialog>
  );
}

export function DeletePanel({ panel, onClose }: Props) {
  const action = useAction(sender("DELETE", apiPath("panels/{panel}", panel.id)), onClose);
  return (
    <FormDialog
      title={`Delete ${panel.name}`}
      submit="Delete panel"
      action={action}
      fields={[]}
      onSubmit={() => void action.run(undefined)}
      onClose={onClose}
    >
      <Notice tone="warn">
        The old links of {plural(panel.links, "user")} and the imported secrets of{" "}
        {plural(panel.secrets, "user")} stop working for good. Users, routes and inbounds stay.
      </Notice>
    </FormDialog>
  );
}
