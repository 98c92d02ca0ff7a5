import type { ApiProblem } from "~/api/problem";
import { FieldRow, TextField } from "~/ui/Field";
import { fieldError } from "./useAction";

export interface Listener {
  port: string;
  instancePort: string;
  healthPath: string;
}

interface Props<T> {
  fields: T;
  set(name: keyof T): (value: string) => void;
  problem: ApiProblem | undefined;
  /** The cloud's id; empty for the cluster's own workers. */
  cloud: string;
}

/** Fields for an elastic cluster's ports and health check. */
export function ListenerFields(props: Props<Listener>) {
  const { fields, set, problem } = props;
  return (
    <>
      <FieldRow>
        <TextField
          label={props.cloud === "" ? "Load balancer port" : "Port"}
          inputMode="numeric"
          value={fields.port}
          onChange={set("port")}
          error={fieldError(problem, "port")}
        />
        <TextField
          label="Instance port"
          inputMode="numeric"
          placeholder="the same"
          value={fields.instancePort}
          onChange={set("instancePort")}
          error={fieldError(problem, "instancePort")}
        />
      </FieldRow>
      <TextField
        label="Health check path"
        placeholder="/health"
        value={fields.healthPath}
        onChange={set("healthPath")}
        error={fieldError(problem, "healthPath")}
      />
    </>
  );
}

/** The field for the TLS port. */
export function TlsPortField(props: Props<{ tlsPort: string }>) {
  const { fields, set, problem } = props;
  return props.cloud === "" ? (
    <TextField
      label="TLS port"
      inputMode="numeric"
      placeholder="443"
      value={fields.tlsPort}
      onChange={set("tlsPort")}
      error={fieldError(problem, "tlsPort")}
    />
  ) : null;
}
