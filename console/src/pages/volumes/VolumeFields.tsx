import type { ApiProblem } from "~/api/problem";
import { fieldError } from "~/forms/useAction";
import { useItems } from "~/live/hooks";
import { Check } from "~/ui/CheckList";
import { TextField } from "~/ui/Field";
import type { Choice } from "~/ui/Select";
import { SelectField } from "~/ui/SelectField";
import { binary } from "~/util/bytes";

export interface Mount {
  volume: string;
  path: string;
}

/** Chooses a storage pool by name; empty is the default. */
export function PoolField(props: {
  value: string;
  onChange(value: string): void;
  problem: ApiProblem | undefined;
}) {
  const pools = useItems("pools").items;
  return (
    <SelectField
      label="Storage pool"
      value={props.value}
      choices={[
        { value: "", label: "The worker's data directory" },
        ...pools.map(({ name, source }) => ({ value: name, label: name, hint: source })),
      ]}
      onChange={props.onChange}
      error={fieldError(props.problem, "pool")}
    />
  );
}

/** The workers as select options; those without the pool are disabled. */
export function useWorkers(pool: string): Choice<string>[] {
  const members = useItems("pools").items.find(({ name }) => name === pool)?.nodes;
  return useItems("nodes")
    .items.filter(
      ({ roles, purposes }) => roles.includes("worker") && purposes.includes("instances"),
    )
    .map(({ name }) => ({
      value: name,
      label: name,
      reason: members?.includes(name) === false ? `It lacks the pool ${pool}.` : undefined,
    }));
}

/** Chooses the detached volumes that a new instance gets. */
export function MountFields(props: {
  vm: boolean;
  mounts: readonly Mount[];
  onChange(mounts: readonly Mount[]): void;
}) {
  const { mounts, onChange } = props;
  const free = useItems("volumes").items.filter(
    ({ id, instance, status }) =>
      mounts.some(({ volume }) => volume === id) ||
      (instance === "" && status.state !== "Deleting"),
  );
  return free.map(({ id, name, bytes }) => {
    const mount = mounts.find(({ volume }) => volume === id);
    const others = mounts.filter((each) => each !== mount);
    const path = /^[\w.@+-]+$/.test(name) ? `/${name}` : "/data";
    return (
      <div key={id}>
        <Check
          label={`Attach volume ${name} (${binary(bytes)})`}
          checked={mount !== undefined}
          onChange={(on) => onChange(on ? [...others, { volume: id, path }] : others)}
        />
        {mount && !props.vm ? (
          <TextField
            label={`Mount point of ${name}`}
            mono
            value={mount.path}
            onChange={(path) => onChange([...others, { volume: id, path }])}
          />
        ) : null}
      </div>
    );
  });
}
