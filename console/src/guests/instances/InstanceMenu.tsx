import {
  ArrowRightLeft,
  Camera,
  Copy,
  EllipsisVertical,
  type LucideIcon,
  LockOpen,
  Monitor,
  Pencil,
  Play,
  RotateCw,
  ScrollText,
  Square,
  Trash2,
} from "lucide-react";
import { useNavigate } from "react-router";
import type { Instance } from "~/platform/api/types/instance";
import { type DialogKind, useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { IconButton } from "~/platform/ui/IconButton";
import { Menu, MenuItem, MenuLine } from "~/platform/ui/Menu";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { reportTrashing, warnUndeleted } from "~/platform/trash/undo";
import { showToast } from "~/platform/ui/toasts";
import { INSTANCES_PAGE } from "./guest";
import { useMigration } from "./useMigration";
import { useRestart, useRun } from "./useRun";

/** An entry that opens a dialog to change the instance. */
interface Entry {
  label: string;
  icon: LucideIcon;
  dialog: DialogKind;
  /** Why it does not apply to this instance. */
  reason?(instance: Instance): string | undefined;
}

const ENTRIES: readonly Entry[] = [
  { label: "Edit…", icon: Pencil, dialog: "edit-instance", reason: ownedReason },
  { label: "Migrate…", icon: ArrowRightLeft, dialog: "migrate-instance", reason: fixedReason },
  { label: "Clone…", icon: Copy, dialog: "clone-instance", reason: ownedReason },
  { label: "Make an image…", icon: Camera, dialog: "snapshot-instance" },
  { label: "Unblock…", icon: LockOpen, dialog: "unblock-instance", reason: unblockReason },
];

/** The actions menu of an instance. */
export function InstanceMenu(props: { instance: Instance }) {
  const { instance } = props;
  const { state } = instance.status;
  const { show } = useDialog();
  const navigate = useNavigate();
  const locked = useWriteReason("guests");
  const run = useRun();
  const restart = useRestart();
  const migrating = useMigration(instance) !== undefined;
  const reason = locked ?? (migrating ? "It is being migrated." : undefined);
  // It exited and its restart policy left it stopped, so setting `running` would change nothing.
  const exited = instance.running && state === "Stopped";
  return (
    <Menu
      trigger={
        <IconButton name={`Actions for ${instance.name}`} icon={<EllipsisVertical size={15} />} />
      }
    >
      {instance.running && !exited ? (
        <MenuItem icon={<Square size={14} />} reason={reason} onSelect={() => run(instance, false)}>
          Stop
        </MenuItem>
      ) : (
        <MenuItem
          icon={<Play size={14} />}
          reason={reason}
          onSelect={() => (exited ? restart(instance) : run(instance, true))}
        >
          Start
        </MenuItem>
      )}
      <MenuItem
        icon={<RotateCw size={14} />}
        reason={reason ?? (["Running", "Failed"].includes(state) ? undefined : "It does not run.")}
        onSelect={() => restart(instance)}
      >
        Restart
      </MenuItem>
      <MenuItem icon={<ScrollText size={14} />} onSelect={() => show("instance-log", instance.id)}>
        Log
      </MenuItem>
      {instance.guest?.vm ? (
        <MenuItem
          icon={<Monitor size={14} />}
          reason={locked}
          onSelect={() => void navigate(`${INSTANCES_PAGE}/${instance.id}?console=vnc`)}
        >
          Console
        </MenuItem>
      ) : null}
      <MenuLine />
      {ENTRIES.map((entry) => (
        <MenuItem
          key={entry.dialog}
          icon={<entry.icon size={14} />}
          reason={reason ?? entry.reason?.(instance)}
          onSelect={() => show(entry.dialog, instance.id)}
        >
          {entry.label}
        </MenuItem>
      ))}
      <MenuItem
        icon={<Trash2 size={14} />}
        danger
        reason={reason}
        onSelect={() => remove(instance)}
      >
        Delete
      </MenuItem>
    </Menu>
  );
}

/** A member of an elastic cluster does not go to the trash, because its cluster replaces it. */
function remove({ id, name, cluster }: Instance): void {
  const deletion = call(apiPath("instances/{instance}", id), { method: "DELETE" });
  if (cluster === "") {
    reportTrashing("instance", name, deletion);
  } else {
    deletion.then(() => showToast(`${name} is being deleted`), warnUndeleted(name));
  }
}

function ownedReason({ cluster }: Instance): string | undefined {
  return cluster === "" ? undefined : "Change its elastic cluster instead.";
}

function unblockReason({ status }: Instance): string | undefined {
  return status.state === "Blocked" ? undefined : "It waits for no decision.";
}

function fixedReason(instance: Instance): string | undefined {
  const { state } = instance.status;
  if (instance.class === "replica") {
    return "A replica is replaced, not migrated.";
  }
  return state === "Running" || state === "Stopped" ? undefined : "It must be running or stopped.";
}
