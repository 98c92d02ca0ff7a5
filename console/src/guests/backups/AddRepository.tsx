import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { BucketFields } from "~/cluster/backups/BucketFields";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import { useWorkers } from "~/guests/volumes/VolumeFields";

export function AddRepository(props: { onClose(): void; onDone(): void }) {
  const workers = useWorkers("");
  const form = useForm("AddRepositoryRequest", { node: workers[0]?.value });
  const action = useAction(sender("POST", apiPath("backup-repositories")), () => {
    props.onDone();
    props.onClose();
  });
  const bucket = form.values.to.startsWith("s3://");
  const all = {
    value: "",
    label: bucket ? "All workers" : "All workers mount it",
    hint: "Each of them can read and delete all backups",
  };
  return (
    <FormDialog
      title="Add a repository"
      description="Covey creates it, or opens the one that is already there."
      submit="Add"
      form={form}
      action={action}
      onClose={props.onClose}
    >
      <form.Text name="name" label="Name" placeholder="nightly" />
      <form.Text
        name="to"
        label="Place"
        mono
        hint="A directory such as /mnt/backups, or s3://BUCKET/PREFIX."
      />
      {bucket ? <BucketFields /> : null}
      <form.Select
        name="node"
        label={bucket ? "Worker that opens the bucket" : "Worker with the directory"}
        choices={[...workers, all]}
      />
      {form.values.node === "" ? <form.Fixed name="shared" value /> : null}
      <form.Text
        name="passphrase"
        label="Passphrase"
        type="password"
        hint="Store it outside the cluster. Nobody can restore a backup without it."
      />
    </FormDialog>
  );
}
