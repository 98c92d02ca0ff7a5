import { useCallback, useState } from "react";
import { sender } from "~/api/client";
import { apiPath, type ApiPath } from "~/api/paths";
import type { Operation } from "~/api/types/work";
import { useDialog } from "~/app/useDialog";
import { useLive } from "~/live/hooks";
import { ConnectFields, type ConnectValues } from "./ConnectFields";
import { HostKey } from "./HostKey";
import { FormDialog } from "./FormDialog";
import { parsePort, PORT_ERROR } from "./inbound";
import { ALL_PURPOSES } from "./PurposeField";
import { useAction } from "./useAction";
import { useFields } from "./useFields";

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

const FIELDS = [
  "name",
  "role",
  "zone",
  "server",
  "server.host",
  "server.port",
  "server.user",
  "server.password",
  "server.privateKey",
];

/** Adds a server to the cluster over SSH. */
export default function ConnectServer(props: { onClose(): void }) {
  return <Connect purpose={NODE} onClose={props.onClose} />;
}

/** The SSH dialog: the form, then the host key confirmation, then the operation's progress. */
export function Connect(props: { purpose: Purpose; onClose(): void }) {
  const { path, cluster } = props.purpose;
  const { store } = useLive();
  const { show } = useDialog();
  const [fields, set] = useFields<ConnectValues>({
    name: "",
    role: "worker",
    purposes: ALL_PURPOSES,
    installPackages: true,
    zone: "",
    host: "",
    port: "22",
    user: "root",
    way: "password",
    password: "",
    privateKey: "",
  });
  const [portError, setPortError] = useState<string>();
  const done = useCallback(
    (operation: Operation) => {
      store.put("operations", operation);
      show("operation", operation.id);
    },
    [store, show],
  );
  const action = useAction(sender("POST", path), done);
  const hostKey =
    action.problem?.code === "host_key_unconfirmed" ? action.problem.text("hostKey") : undefined;

  function submit(confirmed?: string) {
    const port = parsePort(fields.port);
    setPortError(port === undefined ? PORT_ERROR : undefined);
    if (port !== undefined) {
      void action.run(requestOf(fields, port, confirmed, cluster));
    }
  }

  if (hostKey !== undefined) {
    return (
      <HostKey
        host={fields.host}
        hostKey={hostKey}
        busy={action.busy}
        onBack={action.clear}
        onClose={props.onClose}
        onConfirm={() => submit(hostKey)}
      />
    );
  }
  return (
    <FormDialog
      scope={cluster ? "other" : "topology"}
      title={props.purpose.title}
      description={props.purpose.description}
      submit={props.purpose.submit}
      action={action}
      fields={FIELDS}
      onSubmit={() => submit()}
      onClose={props.onClose}
    >
      <ConnectFields
        values={fields}
        set={set}
        problem={action.problem}
        portError={portError}
        cluster={cluster}
      />
    </FormDialog>
  );
}

function requestOf(
  fields: ConnectValues,
  port: number,
  hostKey: string | undefined,
  cluster: boolean,
) {
  const { name, role, zone, host, user, way, password, privateKey } = fields;
  return {
    name: name.trim() || undefined,
    ...(cluster ? {} : { role }),
    ...(cluster || role !== "worker" ? {} : { purposes: fields.purposes }),
    ...(cluster || fields.installPackages ? {} : { installPackages: false }),
    zone: zone.trim(),
    server: {
      host: host.trim(),
      port,
      user: user.trim(),
      ...(way === "password" ? { password } : { privateKey }),
      ...(hostKey === undefined ? {} : { hostKey }),
    },
  };
}
