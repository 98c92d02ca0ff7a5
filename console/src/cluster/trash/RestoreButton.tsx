import { Undo2 } from "lucide-react";
import { useEffect } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Trash } from "~/platform/api/types/cluster";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import type { Closes } from "~/platform/kinds/kind";
import { useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { showRestored } from "~/platform/trash/undo";
import { Button } from "~/platform/ui/Button";
import { warn } from "~/platform/ui/toasts";

/** Restores an entry at once, and asks for another name only if its own is taken. */
export function RestoreButton({ entry }: { entry: Trash }) {
  const reason = useWriteReason(entry.kind === "user" ? "users" : "guests");
  const { run, busy, problem, clear } = useRestore(entry);
  const taken = problem?.code === "name_taken";
  useEffect(() => {
    if (problem && !taken) {
      warn(`${entry.name} is not restored`, problem.detail);
    }
  }, [problem, taken, entry.name]);
  return (
    <>
      <Button
        size="small"
        icon={<Undo2 size={14} />}
        aria-label={`Restore ${entry.name}`}
        busy={busy}
        reason={reason}
        onClick={() => void run({})}
      >
        Restore
      </Button>
      {taken ? <RestoreAs entry={entry} onClose={clear} /> : null}
    </>
  );
}

function RestoreAs({ entry, onClose }: Closes & { entry: Trash }) {
  const form = useForm("RestoreFromTrashRequest", { name: `${entry.name}-restored` });
  return (
    <FormDialog
      title={`Restore ${entry.kind} ${entry.name}`}
      description="Its name is taken, so it needs another."
      submit="Restore"
      form={form}
      action={useRestore(entry)}
      onClose={onClose}
    >
      <form.Text name="name" label="New name" />
    </FormDialog>
  );
}

function useRestore(entry: Trash) {
  const { show } = useDialog();
  return useAction(sender("POST", apiPath("trash/{entry}:restore", entry.id)), (restored) =>
    restored.kind === "operation" ? show("operation", restored.id) : showRestored(restored),
  );
}
