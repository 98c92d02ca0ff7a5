import type { ApiProblem } from "~/api/problem";
import { FieldRow, TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { fieldError } from "./useAction";

export const DEFAULT_PRIVILEGES = { capabilities: "", maxProcesses: "2048" };
type Privileges = typeof DEFAULT_PRIVILEGES;

const CAPABILITIES = [
  { value: "", label: "None" },
  { value: "NET_RAW", label: "NET_RAW", hint: "Raw sockets, as for tcpdump." },
  { value: "MKNOD", label: "MKNOD", hint: "Creating device files." },
  { value: "MKNOD,NET_RAW", label: "Both" },
  { value: "NEW_PRIVILEGES", label: "NEW_PRIVILEGES", hint: "Setuid programs, such as sudo." },
  { value: "NET_RAW,NEW_PRIVILEGES", label: "NET_RAW and NEW_PRIVILEGES" },
  { value: "MKNOD,NEW_PRIVILEGES", label: "MKNOD and NEW_PRIVILEGES" },
  { value: "MKNOD,NET_RAW,NEW_PRIVILEGES", label: "All three" },
];

/** What a container may do beyond the restricted default. */
export function PrivilegeFields(props: {
  fields: Privileges;
  set(name: keyof Privileges): (value: string) => void;
  problem: ApiProblem | undefined;
}) {
  const { fields, set, problem } = props;
  return (
    <FieldRow>
      <SelectField
        label="Extra capabilities"
        value={fields.capabilities}
        choices={CAPABILITIES}
        onChange={set("capabilities")}
      />
      <TextField
        label="Process limit"
        inputMode="numeric"
        value={fields.maxProcesses}
        onChange={set("maxProcesses")}
        error={fieldError(problem, "maxProcesses")}
      />
    </FieldRow>
  );
}

/** Converts the fields to their request form. */
export function privilegesOf({ capabilities, maxProcesses }: Privileges) {
  return {
    capabilities: capabilities === "" ? [] : capabilities.split(","),
    maxProcesses: Number(maxProcesses) || 0,
  };
}
