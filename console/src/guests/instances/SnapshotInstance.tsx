import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Instance } from "~/platform/api/types/instance";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useForm } from "~/platform/forms/useForm";
import { useOperation } from "~/platform/operations/useOperation";

/** Creates an image from an instance's disk and shows the operation's progress. */
export default function SnapshotInstance({ item, onClose }: { item: Instance; onClose(): void }) {
  const form = useForm("CreateSnapshotRequest", { name: `${item.name}-image` });
  const action = useOperation(sender("POST", apiPath("instances/{instance}/snapshots", item.id)));
  return (
    <FormDialog
      title={`Make an image of ${item.name}`}
      description="The instance is paused while its disk is copied."
      submit="Make image"
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Text name="name" label="Name of the image" />
    </FormDialog>
  );
}
