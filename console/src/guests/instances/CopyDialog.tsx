import { sender } from "~/platform/api/client";
import type { ApiPath } from "~/platform/api/paths";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useForm } from "~/platform/forms/useForm";
import { useOperation } from "~/platform/operations/useOperation";
import { useWorkers } from "~/guests/volumes/VolumeFields";

/** The form for the new instance that a clone or a restore creates. */
export function CopyDialog(props: {
  title: string;
  description: string;
  submit: string;
  name: string;
  path: ApiPath<
    "instances/{instance}:clone" | "backup-repositories/{repository}/backups/{backup}:restore"
  >;
  onStarted?: () => void;
  onClose(): void;
}) {
  const form = useForm("CopyInstanceRequest", { name: props.name }, { stopped: false });
  const workers = useWorkers("");
  const action = useOperation(sender("POST", props.path), props.onStarted);
  return (
    <FormDialog
      title={props.title}
      description={props.description}
      submit={props.submit}
      action={action}
      form={form}
      onClose={props.onClose}
    >
      <form.Text name="name" label="Name" />
      <form.Select
        name="node"
        label="Worker"
        hint="The instance stays stopped if one of its ports is taken there."
        none="Automatic"
        choices={workers}
      />
      <form.Check name="stopped" label="Leave it stopped" />
      {form.values.stopped ? <form.Fixed name="running" value={false} /> : null}
    </FormDialog>
  );
}
