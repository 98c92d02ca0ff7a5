import {
  ArchiveRestore,
  Camera,
  Copy,
  EllipsisVertical,
  Link2,
  type LucideIcon,
  LockOpen,
  MoveDiagonal,
  RefreshCw,
  ShieldCheck,
  Trash2,
  Unlink,
} from "lucide-react";
import { useEffect } from "react";
import { call, sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Volume } from "~/platform/api/types/instance";
import { type DialogKind, useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { useOperation } from "~/platform/operations/useOperation";
import { ROOT } from "~/guests/instances/guest";
import { IconButton } from "~/platform/ui/IconButton";
import { Menu, MenuItem } from "~/platform/ui/Menu";
import { warn } from "~/platform/ui/toasts";
import { reportTrashing } from "~/platform/trash/undo";

/** An entry that opens a dialog to change the volume. */
interface Entry {
  label: string;
  icon: LucideIcon;
  dialog: DialogKind;
  /** Why it does not apply to this volume. */
  reason?(volume: Volume): string | undefined;
}

const ENTRIES: readonly Entry[] = [
  { label: "Resize…", icon: MoveDiagonal, dialog: "grow-volume" },
  { label: "Attach…", icon: Link2, dialog: "attach-volume", reason: attachedReason },
  { label: "Detach…", icon: Unlink, dialog: "detach-volume", reason: detachReason },
  { label: "Take a snapshot…", icon: Camera, dialog: "snapshot-volume", reason: unreadyReason },
  { label: "Restore from a backup…", icon: ArchiveRestore, dialog: "restore-volume" },
  { label: "Replication…", icon: Copy, dialog: "replicate-volume", reason: replicationReason },
  { label: "Unblock…", icon: LockOpen, dialog: "unblock-volume", reason: unblockReason },
];

/** The actions menu of a volume. */
export function VolumeMenu(props: { volume: Volume }) {
  const { volume } = props;
  const { show } = useDialog();
  const reason = useWriteReason("guests");
  const verify = useOperation(sender("POST", apiPath("volumes/{volume}:verify", volume.id)));
  useEffect(
    () => verify.problem && warn("The replica was not verified", verify.problem.detail),
    [verify.problem],
  );
  const { run, problem } = useOperation(
    sender("POST", apiPath("volumes/{volume}:replicate", volume.id)),
  );
  useEffect(() => problem && warn("The replica was not updated", problem.detail), [problem]);
  return (
    <Menu
      trigger={
        <IconButton name={`Actions for ${volume.name}`} icon={<EllipsisVertical size={15} />} />
      }
    >
      {volume.replication ? (
        <MenuItem
          icon={<RefreshCw size={14} />}
          reason={reason ?? unreadyReason(volume)}
          onSelect={() => void run(undefined)}
        >
          Replicate now
        </MenuItem>
      ) : null}
      {volume.replication ? (
        <MenuItem
          icon={<ShieldCheck size={14} />}
          reason={reason ?? unreadyReason(volume)}
          onSelect={() => void verify.run(undefined)}
        >
          Verify the replica
        </MenuItem>
      ) : null}
      {ENTRIES.map((entry) => (
        <MenuItem
          key={entry.dialog}
          icon={<entry.icon size={14} />}
          reason={reason ?? entry.reason?.(volume)}
          onSelect={() => show(entry.dialog, volume.id)}
        >
          {entry.label}
        </MenuItem>
      ))}
      <MenuItem
        icon={<Trash2 size={14} />}
        danger
        reason={reason ?? attachedReason(volume)}
        onSelect={() => remove(volume)}
      >
        Delete
      </MenuItem>
    </Menu>
  );
}

function remove({ id, name }: Volume): void {
  reportTrashing("volume", name, call(apiPath("volumes/{volume}", id), { method: "DELETE" }));
}

export function unreadyReason({ status }: Volume): string | undefined {
  return status.state === "Ready" || status.state === "Degraded" ? undefined : "It is not ready.";
}

function unblockReason({ status }: Volume): string | undefined {
  return status.blockedBy ? undefined : "It waits for no decision.";
}

function attachedReason({ instance, instanceName }: Volume): string | undefined {
  return instance === "" ? undefined : `It is attached to ${instanceName}.`;
}

function detachReason({ instance, instanceName, path }: Volume): string | undefined {
  if (instance === "") {
    return "It is not attached.";
  }
  return path === ROOT ? `${instanceName} boots from it.` : undefined;
}

function replicationReason({ shared, status }: Volume): string | undefined {
  if (shared) {
    return "Shared storage needs no replica.";
  }
  return status.node === "" ? "It has no worker yet." : undefined;
}
