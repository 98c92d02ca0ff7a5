import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Backups } from "~/platform/api/types/work";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import type { Closes } from "~/platform/kinds/kind";
import { showToast } from "~/platform/ui/toasts";
import { BucketFields } from "./BucketFields";

/** Sets or removes the destination that gets the same backups as the first. */
export function SecondDestination(props: Closes & { saved: Backups["second"]; onSaved(): void }) {
  // Its fields are those of the first destination.
  const form = useForm("UpdateBackupScheduleRequest", props.saved ?? {});
  const send = sender("PATCH", apiPath("backups"));
  const action = useAction(
    (place: ReturnType<typeof form.body>, requestId) =>
      send({ second: { to: "", ...place } }, requestId),
    () => {
      showToast("The backup schedule is saved");
      props.onSaved();
      props.onClose();
    },
  );
  return (
    <FormDialog
      title="Second destination"
      description="It gets the same backups, and is enough by itself to bring the cluster back."
      submit="Save"
      form={form}
      action={action}
      onClose={props.onClose}
    >
      <form.Text name="to" label="Destination" placeholder="s3://bucket/covey" optional help mono />
      {form.values.to.startsWith("s3://") ? (
        <BucketFields keyHint={props.saved ? "Leave it empty to keep the saved one." : ""} />
      ) : null}
    </FormDialog>
  );
}
