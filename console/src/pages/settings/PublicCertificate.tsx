import { useState } from "react";
import { call } from "~/api/client";
import type { BodyOf } from "~/api/operations";
import { apiPath } from "~/api/paths";
import type { Node, PublicCertificate as Acme } from "~/api/types/cluster";
import { useWriteReason } from "~/app/useWriteReason";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError, useAction } from "~/forms/useAction";
import { useFields } from "~/forms/useFields";
import { useItems } from "~/live/hooks";
import { Button } from "~/ui/Button";
import { Card, CardHead } from "~/ui/Card";
import { TextField } from "~/ui/Field";
import { Notice } from "~/ui/Notice";
import { Switch } from "~/ui/Switch";
import { showToast } from "~/ui/toasts";
import { exact } from "~/util/time";
import styles from "./SettingsPage.module.css";

/** Whether browsers trust the masters' certificate, and the ACME server that issues it. */
export function PublicCertificate() {
  const acme = useItems("clusters").items.find((c) => c.self)?.acme;
  const [editing, setEditing] = useState(false);
  const reason = useWriteReason();
  const names = acme?.names.join(", ");
  return (
    <Card>
      <CardHead
        title="Public certificate"
        text="A certificate that browsers trust, from Let's Encrypt or another ACME server."
        action={
          <Button reason={reason} onClick={() => setEditing(true)}>
            {acme ? "Change…" : "Order…"}
          </Button>
        }
      />
      {acme === undefined ? null : (
        <div className={styles["pad"]}>
          {acme.problem === "" ? null : <Notice tone="warn">{acme.problem}</Notice>}
          <Notice tone="info">
            {acme.expiresAt === null
              ? `A certificate that browsers trust is ordered for ${names}.`
              : `Browsers trust the one for ${names}. It is renewed before ${exact(acme.expiresAt)}.`}
          </Notice>
        </div>
      )}
      {editing ? <AcmeForm saved={acme} onClose={() => setEditing(false)} /> : null}
    </Card>
  );
}

const isDnsName = (host: string) => /^[^:/\s]+\.[a-z][a-z0-9-]*$/i.test(host);

/** Orders the masters' certificate. */
export function AcmeForm(props: {
  saved: Acme | undefined;
  /** Also asks for this node's DNS name, and suggests `host` if that is one. */
  naming?: { node: Node; host: string } | undefined;
  onClose(): void;
}) {
  const { saved, naming, onClose } = props;
  const [fields, set] = useFields({
    email: saved?.email ?? "",
    directory: saved?.directory ?? "",
    agree: false,
    name: naming && isDnsName(naming.host) ? naming.host : "",
  });
  const reason = useWriteReason();
  const name = fields.name.trim().toLowerCase();
  const nameAndSend: typeof send = async (body, requestId) => {
    if (body && naming && name !== naming.node.publicAddress) {
      await call(apiPath("nodes/{node}", naming.node.id), {
        method: "PATCH",
        body: { publicAddress: name },
      });
    }
    return send(body, requestId);
  };
  const unnamed = naming && !isDnsName(name) ? "Enter a DNS name." : undefined;
  const action = useAction(nameAndSend, (_, body) => {
    showToast(body ? "The certificate is ordered" : "Masters use the cluster's own certificate");
    onClose();
  });
  const { email, directory, agree } = fields;
  return (
    <FormDialog
      title="Public certificate"
      description="The masters need DNS names. The ACME server validates them on port 80."
      submit="Order"
      action={action}
      fields={["email", "directory"]}
      reason={agree ? unnamed : "Accept the terms of service first."}
      aside={
        saved ? (
          <Button look="danger" reason={reason} onClick={() => void action.run(undefined)}>
            Turn off
          </Button>
        ) : null
      }
      onSubmit={() =>
        void action.run({
          email: email.trim() || undefined,
          directory: directory.trim() || undefined,
          agree,
        })
      }
      onClose={onClose}
    >
      {naming ? (
        <TextField
          label="DNS name"
          placeholder="vpn.example.org"
          hint={`It must already point to ${naming.node.name}. It becomes that node's public address, in links and for its inbounds.`}
          value={fields.name}
          onChange={set("name")}
        />
      ) : null}
      <TextField
        label="Contact email"
        optional
        value={email}
        onChange={set("email")}
        error={fieldError(action.problem, "email")}
      />
      <TextField
        label="ACME directory"
        optional
        hint="Defaults to Let's Encrypt."
        mono
        value={directory}
        onChange={set("directory")}
        error={fieldError(action.problem, "directory")}
      />
      <Switch
        label="I accept the ACME server's terms of service"
        checked={agree}
        onChange={set("agree")}
      />
    </FormDialog>
  );
}

function send(
  body: BodyOf<"certificates/acme", "PUT"> | undefined,
  requestId: string,
): Promise<unknown> {
  const path = apiPath("certificates/acme");
  return body
    ? call(path, { method: "PUT", body, requestId })
    : call(path, { method: "DELETE", requestId });
}
