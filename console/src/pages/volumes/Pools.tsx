import { useEffect } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Pool } from "~/api/types/instance";
import { useWriteReason } from "~/app/useWriteReason";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError } from "~/forms/useAction";
import { useFields } from "~/forms/useFields";
import { useOperation } from "~/forms/useOperation";
import { useStreamed } from "~/live/useList";
import styles from "~/pages/instances/Guests.module.css";
import { useWorkers } from "~/pages/volumes/VolumeFields";
import { Button } from "~/ui/Button";
import { CheckList } from "~/ui/CheckList";
import { TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { warn } from "~/ui/toasts";
import { type Column, type Ends, Parts } from "~/pages/parts/Parts";

const DRIVERS: Record<Pool["driver"], { label: string; source: string; example: string }> = {
  directory: { label: "Directory", source: "Path", example: "/srv/volumes" },
  btrfs: { label: "Btrfs", source: "Path", example: "/srv/volumes" },
  lvmThin: { label: "LVM thin", source: "Volume group and thin pool", example: "pve/data" },
  zfs: { label: "ZFS", source: "Dataset", example: "tank/covey" },
  shared: { label: "Shared (NFS, CephFS)", source: "Mount point", example: "/mnt/shared" },
};

const COLUMNS: readonly Column<Pool>[] = [
  { name: "Type", of: ({ driver }) => DRIVERS[driver].label },
  { name: "Source", of: ({ source }) => <code>{source}</code> },
  { name: "Workers", of: (pool) => <Members pool={pool} /> },
];

/** Lists the storage pools in which workers keep volumes. */
export function Pools() {
  return (
    <Parts
      adminsOnly
      title="Storage pools"
      text="Where workers keep volumes."
      add="New pool"
      empty="There is none yet. Workers keep volumes in their data directory."
      list={useStreamed("pools")}
      one={(id) => apiPath("pools/{pool}", id)}
      columns={COLUMNS}
      form={NewPool}
    />
  );
}

function Members(props: { pool: Pool }) {
  const { id, name, nodes } = props.pool;
  const complete = useWorkers(name).every(({ reason }) => reason === undefined);
  const reason = useWriteReason() ?? (complete ? "All workers have this pool." : undefined);
  const { run, busy, problem } = useOperation(sender("POST", apiPath("pools/{pool}:extend", id)));
  useEffect(() => problem && warn("No worker was added", problem.detail), [problem]);
  return (
    <div className={styles["todo"]}>
      {nodes.map((node, i) => (
        <span key={node}>{i < nodes.length - 1 ? `${node},` : node}</span>
      ))}
      <Button size="small" busy={busy} reason={reason} onClick={() => void run({})}>
        Add workers
      </Button>
    </div>
  );
}

function NewPool(props: Ends) {
  const [fields, set] = useFields({
    name: "",
    driver: "directory" as Pool["driver"],
    source: "",
    nodes: [] as readonly string[],
  });
  const action = useOperation(sender("POST", apiPath("pools")), props.onDone);
  const workers = useWorkers("");
  const { source, example } = DRIVERS[fields.driver];
  return (
    <FormDialog
      title="New storage pool"
      submit="Create pool"
      action={action}
      fields={["name", "source"]}
      onSubmit={() =>
        void action.run({ ...fields, name: fields.name.trim(), source: fields.source.trim() })
      }
      onClose={props.onClose}
    >
      <TextField
        label="Name"
        placeholder="fast"
        value={fields.name}
        onChange={set("name")}
        error={fieldError(action.problem, "name")}
      />
      <SelectField
        label="Type"
        value={fields.driver}
        choices={Object.entries(DRIVERS).map(([value, { label }]) => ({
          value: value as Pool["driver"],
          label,
        }))}
        onChange={set("driver")}
      />
      <TextField
        label={source}
        mono
        placeholder={example}
        hint="It must exist on the workers already."
        value={fields.source}
        onChange={set("source")}
        error={fieldError(action.problem, "source")}
      />
      <CheckList
        label="Workers"
        all="All that can use it"
        items={workers}
        chosen={fields.nodes}
        onChange={set("nodes")}
      />
    </FormDialog>
  );
}
