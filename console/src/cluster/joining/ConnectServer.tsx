import { useState } from "react";
import { sender } from "~/platform/api/client";
import type { BodyOf } from "~/platform/api/operations";
import { type ApiPath, apiPath } from "~/platform/api/paths";
import { ConnectFields } from "./ConnectFields";
import { FormDialog } from "~/platform/forms/FormDialog";
import { HostKey } from "./HostKey";
import { ALL_PURPOSES } from "~/cluster/servers/PurposeField";
import { useForm } from "~/platform/forms/useForm";
import { useOperation } from "~/platform/operations/useOperation";

/** What the SSH dialog does: add a node or create a cluster. */
export interface Purpose {
  title: string;
  description: string;
  submit: string;
  path: ApiPath<"nodes" | "/v1/clusters">;
  /** Whether it creates a cluster, which needs a name but no role. */
  cluster: boolean;
}

const NODE: Purpose = {
  title: "Connect a server",
  description: "Covey installs itself there over SSH and joins it to this cluster.",
  submit: "Connect",
  path: apiPath("nodes"),
  cluster: false,
};

/** Adds a server to the cluster over SSH. */
export default function ConnectServer(props: { onClose(): void }) {
  return <Connect purpose={NODE} onClose={props.onClose} />;
}

/** The SSH dialog: the form, then the host key confirmation, then the operation's progress. */
export function Connect({ purpose, onClose }: { purpose: Purpose; onClose(): void }) {
  const { path, cluster, ...texts } = purpose;
  const form = useForm(
    "ConnectNodeRequest",
    {
      role: "worker",
      purposes: ALL_PURPOSES,
      installPackages: true,
      server: { port: 22, user: "root" },
    },
    { method: "password" },
  );
  const [sent, setSent] = useState<BodyOf<"nodes", "POST">>();
  const action = useOperation(sender("POST", path));
  const hostKey =
    action.problem?.code === "host_key_unconfirmed" ? action.problem.text("hostKey") : undefined;

  function send(body: BodyOf<"nodes", "POST">) {
    setSent(body);
    void action.run(body);
  }

  if (hostKey !== undefined && sent !== undefined) {
    return (
      <HostKey
        host={sent.server.host}
        hostKey={hostKey}
        type={action.problem?.text("hostKeyType") ?? ""}
        busy={action.busy}
        onBack={action.clear}
        onClose={onClose}
        onConfirm={() => send({ ...sent, server: { ...sent.server, hostKey } })}
      />
    );
  }
  return (
    <FormDialog
      {...texts}
      scope={cluster ? "other" : "topology"}
      form={form}
      action={action}
      onSubmit={send}
      onClose={onClose}
    >
      <ConnectFields cluster={cluster} />
    </FormDialog>
  );
}
