import { FieldRow } from "~/platform/ui/Field";
import { Segments } from "~/platform/ui/Segments";
import styles from "./ConnectFields.module.css";
import { PurposeField } from "~/cluster/servers/PurposeField";
import { ROLES } from "./roles";
import { useEnclosingForm } from "~/platform/forms/useForm";

/** The SSH login and the settings of a server. With `cluster`, it becomes a new cluster. */
export function ConnectFields({ cluster }: { cluster: boolean }) {
  const form = useEnclosingForm<"ConnectNodeRequest">();
  const role = cluster ? "" : form.values.role;
  return (
    <>
      <div className={styles["address"]}>
        <form.Text name="server.host" label="Address" placeholder="203.0.113.7" mono />
        <form.Text name="server.port" label="SSH port" />
        <form.Text name="server.user" label="User" />
      </div>
      <LoginFields />
      {cluster ? null : <form.Select name="role" label="Role" choices={ROLES} />}
      {role === "worker" ? <PurposeField /> : null}
      {role.includes("worker") ? (
        <form.Check
          name="installPackages"
          label="Install the distribution's packages for the worker's purposes"
        />
      ) : null}
      <FieldRow>
        <form.Text
          name="name"
          label="Name"
          optional={!cluster}
          hint={cluster ? "Name of the new cluster." : "Defaults to the server's host name."}
        />
        <form.Text name="zone" label="Zone" optional hint="Rack, data centre or provider." />
      </FieldRow>
    </>
  );
}

const METHODS = [
  { value: "password", label: "Password" },
  { value: "key", label: "Private key" },
];

/** Password or key: used once for the installation, never stored. */
export function LoginFields() {
  const form = useEnclosingForm<
    "ConnectNodeRequest" | "RetryOperationRequest",
    { method: string }
  >();
  const { method } = form.values;
  return (
    <div className={styles["login"]}>
      <Segments
        label="Log in with"
        value={method}
        choices={METHODS}
        onChange={(next) => form.set("method", next)}
      />
      {method === "password" ? (
        <form.Text
          name="server.password"
          alias="server"
          label="Password"
          type="password"
          autoComplete="new-password"
          hint="Used for this installation only, never stored."
        />
      ) : (
        <form.Area
          name="server.privateKey"
          alias="server"
          label="Private key"
          mono
          rows={4}
          hint="OpenSSH or PEM. Used for this installation only, never stored."
          placeholder="-----BEGIN OPENSSH PRIVATE KEY-----"
        />
      )}
    </div>
  );
}
