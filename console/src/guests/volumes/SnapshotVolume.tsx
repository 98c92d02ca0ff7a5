import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Volume } from "~/platform/api/types/instance";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useForm } from "~/platform/forms/useForm";
import { useOperation } from "~/platform/operations/useOperation";

export default function SnapshotVolume({ item, onClose }: { item: Volume; onClose(): void }) {
  const form = useForm("VolumeSnapshotRequest");
  const action = useOperation(sender("POST", apiPath("volumes/{volume}/snapshots", item.id)));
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
