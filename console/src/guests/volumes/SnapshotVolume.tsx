import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Instance, Volume } from "~/platform/api/types/instance";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useForm } from "~/platform/forms/useForm";
import { useOperation } from "~/platform/operations/useOperation";

/** Takes a snapshot of one volume, or of all volumes of an instance. */
export default function SnapshotVolume({
  item,
  onClose,
}: {
  item: Volume | Instance;
  onClose(): void;
}) {
  const form = useForm("VolumeSnapshotRequest");
  const action = useOperation(
    "snapshots" in item
      ? sender("POST", apiPath("volumes/{volume}/snapshots", item.id))
      : sender("POST", apiPath("instances/{instance}/volume-snapshots", item.id)),
  );
  return (
    <FormDialog
      title={`Take a snapshot of ${item.name}`}
      submit="Take snapshot"
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Text name="name" label="Name" placeholder="before-upgrade" />
    </FormDialog>
  );
}
