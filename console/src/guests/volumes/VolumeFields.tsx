import { useState } from "react";
import { useEnclosingForm } from "~/platform/forms/useForm";
import { useItems } from "~/platform/live/hooks";
import { Check } from "~/platform/ui/CheckList";
import { TextField } from "~/platform/ui/Field";
import type { Choice } from "~/platform/ui/Select";
import { sizeOf } from "./VolumeFacts";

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

/** Chooses the volumes of a new instance, or of an elastic cluster, which may share them. */
export function MountFields(props: { vm: boolean; shared?: boolean }) {
  const form = useEnclosingForm<"CreateInstanceRequest">();
  const [mounts, onChange] = useState(form.initial.volumes);
  const free = useItems("volumes").items.filter(
    ({ id, instance, status }) =>
      mounts.some(({ volume }) => volume === id) ||
      ((instance === "" || props.shared) && status.state !== "Deleting"),
  );
  const rows = free.map(({ id, name, ...size }) => {
    const mount = mounts.find(({ volume }) => volume === id);
    const others = mounts.filter((each) => each !== mount);
    const path = /^[\w.@+-]+$/.test(name) ? `/${name}` : "/data";
    return (
      <div key={id}>
        <Check
          label={`Attach volume ${name} (${sizeOf(size)})`}
          checked={mount !== undefined}
          onChange={(on) => onChange(on ? [...others, { volume: id, path }] : others)}
        />
        {mount && !props.vm ? (
          <TextField
            label={`Mount point of ${name}`}
            mono
            value={mount.path ?? ""}
            onChange={(path) => onChange([...others, { ...mount, path }])}
          />
        ) : null}
      </div>
    );
  });
  const volumes = mounts.map((mount) => (props.vm ? { volume: mount.volume } : mount));
  return (
    <>
      {rows}
      <form.Fixed name="volumes" value={volumes} />
    </>
  );
}

/** Chooses a storage pool by name; empty is the default. */
export function PoolField() {
  const form = useEnclosingForm<"CreateVolumeRequest" | "CreateInstanceRequest">();
  const pools = useItems("pools").items.map(({ name, source }) => ({
    value: name,
    label: name,
    hint: source,
  }));
  return (
    <form.Select
      name="pool"
      label="Storage pool"
      none="The worker's data directory"
      choices={pools}
    />
  );
}
