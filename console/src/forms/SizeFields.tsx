import type { ApiProblem } from "~/api/problem";
import { FieldRow, TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import type { Size } from "./size";
import { fieldError } from "./useAction";

const UNCOUNTED = "Its load balancer counts connections only.";

/** Fields for an elastic cluster's size bounds and scaling metric. */
export function SizeFields(props: {
  fields: Size;
  set(name: keyof Size): (value: string) => void;
  problem: ApiProblem | undefined;
  /** The cloud's id; empty for the cluster's own workers. */
  cloud: string;
}) {
  const { fields, set, problem, cloud } = props;
  const number = (name: "minSize" | "maxSize", label: string) => (
    <TextField
      label={label}
      inputMode="numeric"
      value={fields[name]}
      onChange={set(name)}
      error={fieldError(problem, name)}
    />
  );
  return (
    <>
      <FieldRow>
        <SelectField
          label="Scaling metric"
          value={fields.measure}
          choices={cloud === "" ? ON_WORKERS : IN_CLOUD}
          onChange={set("measure")}
          error={fields.measure === "cpu" ? fieldError(problem, "scaleBy") : undefined}
        />
        {fields.measure === "cpu" ? null : (
          <TextField
            label="Capacity per instance"
            inputMode="numeric"
            placeholder={fields.measure === "requests" ? "100" : "500"}
            suffix={fields.measure === "requests" ? "a second" : "at once"}
            value={fields.capacity}
            onChange={set("capacity")}
            error={fieldError(problem, "scaleBy")}
          />
        )}
      </FieldRow>

      <FieldRow>
        {number("minSize", "Min")}
        {number("maxSize", "Max")}
      </FieldRow>
    </>
  );
}

const CONNECTIONS = { value: "connections", label: "Connections" };
const ON_WORKERS = [
  { value: "cpu", label: "CPU" },
  { value: "requests", label: "Requests" },
  CONNECTIONS,
];
const IN_CLOUD = [
  { value: "cpu", label: "CPU" },
  { value: "requests", label: "Requests", reason: UNCOUNTED },
  CONNECTIONS,
];
