import { useState } from "react";
import { call } from "~/platform/api/client";
import type { BodyOf } from "~/platform/api/operations";
import { apiPath } from "~/platform/api/paths";
import type { Node, PublicCertificate as Acme } from "~/platform/api/types/cluster";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import { useItems } from "~/platform/live/hooks";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { Notice } from "~/platform/ui/Notice";
import { showToast } from "~/platform/ui/toasts";
import { exact } from "~/platform/util/time";
import styles from "~/platform/ui/settings.module.css";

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
  const form = useForm("SetAcmeServerRequest", saved, {
    name: naming && isDnsName(naming.host) ? naming.host : "",
  });
  const reason = useWriteReason();
  const name = form.values.name.toLowerCase();
  const nameAndSend: typeof send = async (body, requestId) => {
    if (body && naming && name !== "" && name !== naming.node.publicAddress) {
      await call(apiPath("nodes/{node}", naming.node.id), {
        method: "PATCH",
        body: { publicAddress: name },
      });
    }
    return send(body, requestId);
  };
  const unnamed =
    name !== "" && !isDnsName(name) ? "Enter a DNS name, or leave it empty." : undefined;
  const action = useAction(nameAndSend, (_, body) => {
    showToast(body ? "The certificate is ordered" : "Masters use the cluster's own certificate");
    onClose();
  });

  return (
    <FormDialog
      title="Public certificate"
      description="It is for the masters' DNS names, or else their public IP addresses. The ACME server validates them on port 80."
      submit="Order"
      action={action}
      form={form}
      reason={form.values.agree ? unnamed : "Accept the terms of service first."}
      aside={
        saved ? (
          <Button look="danger" reason={reason} onClick={() => void action.run(undefined)}>
            Turn off
          </Button>
        ) : null
      }
      onClose={onClose}
    >
      {naming ? (
        <form.Text
          name="name"
          label="DNS name"
          optional
          placeholder="vpn.example.org"
          hint={`It must already point to ${naming.node.name}. It becomes that node's public address, in share links and for its inbounds.`}
        />
      ) : null}
      <form.Text name="email" label="Contact email" optional />
      <form.Text name="directory" label="ACME directory" optional mono help />
      <form.Switch name="agree" label="I accept the ACME server's terms of service" />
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
