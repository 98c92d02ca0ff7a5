import type { ApiProblem } from "~/api/problem";
import { Check } from "~/ui/CheckList";
import { FieldRow, TextArea, TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { Segments } from "~/ui/Segments";
import styles from "./ConnectFields.module.css";
import { PurposeField, type Purposes } from "./PurposeField";
import { ROLES, type RoleChoice } from "./roles";
import { fieldError } from "./useAction";

export interface ConnectValues {
  name: string;
  role: RoleChoice;
  purposes: Purposes;
  installPackages: boolean;
  zone: string;
  host: string;
  port: string;
  user: string;
  way: "password" | "key";
  password: string;
  privateKey: string;
}

export function ConnectFields(props: {
  values: ConnectValues;
  set: <K extends keyof ConnectValues>(name: K) => (value: ConnectValues[K]) => void;
  problem: ApiProblem | undefined;
  portError: string | undefined;
  /** Whether the server becomes a new cluster instead of joining this one. */
  cluster: boolean;
}) {
  const { values, set, problem, portError, cluster } = props;
  return (
    <>
      <div className={styles["address"]}>
        <TextField
          label="Address"
          placeholder="203.0.113.7"
          mono
          value={values.host}
          onChange={set("host")}
          error={fieldError(problem, "server.host")}
        />
        <TextField
          label="SSH port"
          inputMode="numeric"
          value={values.port}
          onChange={set("port")}
          error={portError ?? fieldError(problem, "server.port")}
        />
        <TextField
          label="User"
          value={values.user}
          onChange={set("user")}
          error={fieldError(problem, "server.user")}
        />
      </div>
      <LoginFields values={values} set={set} problem={problem} />
      {cluster ? null : (
        <SelectField
          label="Role"
          value={values.role}
          choices={ROLES}
          onChange={set("role")}
          error={fieldError(problem, "role")}
        />
      )}
      {cluster || values.role !== "worker" ? null : (
        <PurposeField value={values.purposes} onChange={set("purposes")} />
      )}
      {cluster || !values.role.includes("worker") ? null : (
        <Check
          label="Install the distribution's packages for the worker's purposes"
          checked={values.installPackages}
          onChange={set("installPackages")}
        />
      )}
      <FieldRow>
        <TextField
          label="Name"
          optional={!cluster}
          hint={cluster ? "Name of the new cluster." : "Defaults to the server's host name."}
          value={values.name}
          onChange={set("name")}
          error={fieldError(problem, "name")}
        />
        <TextField
          label="Zone"
          optional
          hint="Rack, data centre or provider."
          value={values.zone}
          onChange={set("zone")}
          error={fieldError(problem, "zone")}
        />
      </FieldRow>
    </>
  );
}

/** Password or key: used once for the installation, never stored. */
export function LoginFields(props: {
  values: Pick<ConnectValues, "way" | "password" | "privateKey">;
  set: <K extends "way" | "password" | "privateKey">(name: K) => (value: ConnectValues[K]) => void;
  problem: ApiProblem | undefined;
}) {
  const { values, set, problem } = props;
  return (
    <div className={styles["login"]}>
      <Segments
        label="Log in with"
        value={values.way}
        choices={[
          { value: "password", label: "Password" },
          { value: "key", label: "Private key" },
        ]}
        onChange={set("way")}
      />
      {values.way === "password" ? (
        <TextField
          label="Password"
          type="password"
          autoComplete="new-password"
          hint="Used for this installation only, never stored."
          value={values.password}
          onChange={set("password")}
          error={fieldError(problem, "server") ?? fieldError(problem, "server.password")}
        />
      ) : (
        <TextArea
          label="Private key"
          mono
          rows={4}
          hint="OpenSSH or PEM. Used for this installation only, never stored."
          placeholder="-----BEGIN OPENSSH PRIVATE KEY-----"
          value={values.privateKey}
          onChange={set("privateKey")}
          error={fieldError(problem, "server") ?? fieldError(problem, "server.privateKey")}
        />
      )}
    </div>
  );
}
