import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Project } from "~/platform/api/types/cluster";
import { FormDialog } from "~/platform/forms/FormDialog";
import type { Closes } from "~/platform/kinds/kind";
import { useOperation } from "~/platform/operations/useOperation";
import { useRepositoryField } from "~/guests/backups/useRepositoryField";

/** Starts a backup of a whole project. */
export default function BackUpProject({ item, onClose }: Closes & { item: Project }) {
  const { repository, reason, field } = useRepositoryField();
  const action = useOperation(sender("POST", apiPath("projects/{project}/backups", item.name)));
  return (
    <FormDialog
      title={`Back up ${item.name}`}
      description="The backup has the project's data, images, secrets and domains."
      submit="Back up"
      scope="guests"
      reason={reason}
      action={action}
      onSubmit={() => action.run({ repository })}
      onClose={onClose}
    >
      {field}
    </FormDialog>
  );
}
