import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { SIZE } from "~/platform/forms/codecs";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useCreate } from "~/platform/forms/useCreate";
import { useForm } from "~/platform/forms/useForm";
import { FieldRow } from "~/platform/ui/Field";
import { PoolField, useWorkers } from "./VolumeFields";

export default function NewVolume({ onClose }: { onClose(): void }) {
  const form = useForm("CreateVolumeRequest");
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
        <form.Text
          name="bytes"
          label="Size"
          as={SIZE}
          placeholder="Grows by itself"
          hint="A size is a hard limit. A virtual machine's disk needs one."
        />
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
