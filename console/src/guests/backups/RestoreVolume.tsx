import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useForm } from "~/platform/forms/useForm";
import type { Closes } from "~/platform/kinds/kind";
import { useOperation } from "~/platform/operations/useOperation";
import { useRepositoryField } from "./useRepositoryField";

interface Props extends Closes {
  item: { name: string };
  /** Without it, the user chooses. */
  from?: { repository: string; backup: string };
}

/** Restores a volume from a backup, as a new volume or in place. */
export default function RestoreVolume({ item: { name }, from, onClose }: Props) {
  const { repository, reason, field } = useRepositoryField(from?.repository);
  const form = useForm("RestoreVolumeRequest", { name: `${name}-restored`, backup: from?.backup });
  const action = useOperation(
    sender("POST", apiPath("volumes/{volume}:restore", name)),
    from && onClose,
  );
  return (
    <FormDialog
      title={`Restore ${name}`}
      description={
        form.values.inPlace
          ? "What uses the volume restarts. Its present data goes to the trash."
          : "Creates a new volume from a backup."
      }
      submit="Restore"
      scope="guests"
      reason={reason}
      form={form}
      action={action}
      onClose={onClose}
    >
      {field}
      <form.Fixed name="repository" value={repository} />
      <form.Text name="backup" label="Backup" optional mono help />
      <form.Check name="inPlace" label="Restore in place" />
      {form.values.inPlace ? null : <form.Text name="name" label="New name" />}
    </FormDialog>
  );
}
