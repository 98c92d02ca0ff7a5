import type { ApiProblem } from "~/api/problem";
import { useItems } from "~/live/hooks";
import { FieldRow, TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { Switch } from "~/ui/Switch";
import { fieldError } from "./useAction";

export interface Place {
  /** Id of a worker; empty for any. */
  node: string;
  /** Whether the instance is pinned to that worker instead of only preferring it. */
  only: boolean;
  apart: string;
  together: string;
}

/** Fields for an instance's placement constraints. */
export function PlaceFields(props: {
  fields: Place;
  set(name: "node" | "apart" | "together"): (value: string) => void;
  onOnly(on: boolean): void;
  problem: ApiProblem | undefined;
}) {
  const { fields, set, problem } = props;
  const workers = useItems("nodes").items.filter(
    ({ roles, purposes }) => roles.includes("worker") && purposes.includes("instances"),
  );
  const word = (name: "apart" | "together", label: string) => (
    <TextField
      label={label}
      placeholder="group name"
      value={fields[name]}
      onChange={set(name)}
      error={fieldError(problem, name)}
    />
  );
  return (
    <>
      <SelectField
        label="Runs on"
        value={fields.node}
        choices={[
          { value: "", label: "The worker with the most free capacity" },
          ...workers.map(({ id, name }) => ({ value: id, label: name })),
        ]}
        onChange={set("node")}
        error={fieldError(problem, "node") ?? fieldError(problem, "prefer")}
      />
      {fields.node === "" ? null : (
        <Switch
          label="Only there"
          hint="Otherwise it runs elsewhere when that worker is unavailable or full."
          checked={fields.only}
          onChange={props.onOnly}
        />
      )}
      <FieldRow>
        {word("apart", "Never on one worker with")}
        {word("together", "On the same worker as")}
      </FieldRow>
    </>
  );
}

/** Converts the fields to their request form. */
export function placeOf({ node, only, apart, together }: Place) {
  return { apart, together, ...(only ? { node } : { prefer: node }) };
}
