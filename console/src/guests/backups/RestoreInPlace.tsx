import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { RepositoryItem } from "~/platform/api/types/instance";
import { FormDialog } from "~/platform/forms/FormDialog";
import type { Closes } from "~/platform/kinds/kind";
import { useOperation } from "~/platform/operations/useOperation";
import { exact } from "~/platform/util/time";

/** Gives an instance the data of one of its backups. */
export function RestoreInPlace(props: Closes & { repository: string; backup: RepositoryItem }) {
  const { repository, backup, onClose } = props;
  const action = useOperation(
    sender("POST", apiPath("instances/{instance}:restore", backup.name)),
    onClose,
  );
  return (
    <FormDialog
      title={`Restore ${backup.name} in place`}
      submit="Restore"
      scope="guests"
      action={action}
      onSubmit={() => action.run({ repository, backup: backup.id })}
      onClose={onClose}
    >
      <p>
        {backup.name} restarts with its data of {exact(backup.savedAt)}, and keeps its settings. Its
        present data goes to the trash.
      </p>
    </FormDialog>
  );
}
