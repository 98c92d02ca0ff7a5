import { useEffect } from "react";
import { sender } from "~/platform/api/client";
import { SELF, apiPath } from "~/platform/api/paths";
import type { Pool } from "~/platform/api/types/instance";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useForm } from "~/platform/forms/useForm";
import { useOperation } from "~/platform/operations/useOperation";
import { type Closes, removeConfirmed } from "~/platform/kinds/kind";
import { kindPages } from "~/platform/kinds/kindPages";
import { useStreamed } from "~/platform/live/useList";
import styles from "~/guests/instances/Guests.module.css";
import { useWorkers } from "./VolumeFields";
import { Button } from "~/platform/ui/Button";
import { warn } from "~/platform/ui/toasts";

const DRIVERS: Record<Pool["driver"], { label: string; source: string; example: string }> = {
  directory: { label: "Directory", source: "Path", example: "/srv/volumes" },
  btrfs: { label: "Btrfs", source: "Path", example: "/srv/volumes" },
  lvmThin: { label: "LVM thin", source: "Volume group and thin pool", example: "pve/data" },
  zfs: { label: "ZFS", source: "Dataset", example: "tank/covey" },
  shared: { label: "Shared (NFS, CephFS)", source: "Mount point", example: "/mnt/shared" },
};

/** The storage pools in which workers keep volumes. */
export const { List: Pools, Item } = kindPages<Pool>({
  noun: "Storage pool",
  title: "Storage pools",
  text: "Where workers keep volumes.",
  empty: "There is none yet. Workers keep volumes in their data directory.",
  path: `${SELF}/volumes/pools`,
  home: `${SELF}/volumes`,
  scope: "other",
  useList: () => useStreamed("pools"),
  columns: [
    { name: "Type", of: ({ driver }) => DRIVERS[driver].label },
    { name: "Source", of: ({ source }) => <code>{source}</code> },
    { name: "Workers", of: (pool) => <Members pool={pool} /> },
  ],
  create: { label: "New pool", form: NewPool },
  actions: [removeConfirmed((id) => apiPath("pools/{pool}", id))],
});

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

function NewPool({ onClose }: Closes) {
  const form = useForm("CreatePoolRequest", { driver: "directory" });
  const action = useOperation(sender("POST", apiPath("pools")), onClose);
  const workers = useWorkers("");
  const { source, example } = DRIVERS[form.values.driver];
  const labels = Object.fromEntries(
    Object.entries(DRIVERS).map(([driver, { label }]) => [driver, label]),
  );
  return (
    <FormDialog
      title="New storage pool"
      submit="Create pool"
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Text name="name" label="Name" placeholder="fast" />
      <form.Select name="driver" label="Type" labels={labels} />
      <form.Text
        name="source"
        label={source}
        mono
        placeholder={example}
        hint="It must exist on the workers already."
      />
      <form.Checks name="nodes" label="Workers" all="All that can use it" choices={workers} />
    </FormDialog>
  );
}
