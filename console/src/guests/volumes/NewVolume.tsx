import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { SIZE } from "~/platform/forms/codecs";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useCreate } from "~/platform/forms/useCreate";
import { useForm } from "~/platform/forms/useForm";
import { FieldRow } from "~/platform/ui/Field";
import { PoolField, useWorkers } from "./VolumeFields";

export default function NewVolume({ onClose }: { onClose(): void }) {
  const form = useForm("CreateVolumeRequest", { bytes: 10 * 2 ** 30 });
  const action = useCreate("volumes", sender("POST", apiPath("volumes")), onClose);
  const workers = useWorkers(form.values.pool);
  return (
    <FormDialog
      title="New volume"
      submit="Create volume"
      form={form}
      action={action}
      onClose={onClose}
    >
      <FieldRow>
        <form.Text name="name" label="Name" placeholder="data" />
        <form.Text name="bytes" label="Size" as={SIZE} hint="It can grow later, but not shrink." />
      </FieldRow>
      <PoolField />
      <form.Select
        name="node"
        label="Worker"
        none="That of the first instance to use it"
        choices={workers}
      />
    </FormDialog>
  );
}
