import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError, useAction } from "~/forms/useAction";
import { useFields } from "~/forms/useFields";
import { useWorkers } from "~/pages/volumes/VolumeFields";
import { FieldRow, TextField, type TextFieldProps } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";

/** No node can have this name. */
const SHARED = "*";

export function AddRepository(props: { onClose(): void; onDone(): void }) {
  const workers = useWorkers("");
  const [fields, set] = useFields({
    name: "",
    to: "",
    passphrase: "",
    node: workers[0]?.value ?? SHARED,
    endpoint: "",
    region: "",
    accessKey: "",
    secretKey: "",
  });
  const action = useAction(sender("POST", apiPath("backup-repositories")), () => {
    props.onDone();
    props.onClose();
  });
  const { node, accessKey, secretKey, passphrase } = fields;
  const to = fields.to.trim();
  const bucket = to.startsWith("s3://");
  const opener = node === SHARED ? { shared: true } : { node };
  const access = {
    endpoint: fields.endpoint.trim() || undefined,
    region: fields.region.trim() || undefined,
    accessKey,
    secretKey,
  };
  const text = (key: keyof typeof fields, label: string, more: Partial<TextFieldProps> = {}) => (
    <TextField
      {...more}
      label={label}
      value={fields[key]}
      onChange={set(key)}
      error={fieldError(action.problem, key)}
    />
  );
  return (
    <FormDialog
      title="Add a repository"
      description="Covey creates it, or opens the one that is already there."
      submit="Add"
      action={action}
      fields={["name", "to", "passphrase", "endpoint", "region", "accessKey", "secretKey"]}
      onSubmit={() =>
        void action.run({
          name: fields.name.trim(),
          to,
          passphrase,
          ...opener,
          ...(bucket ? access : {}),
        })
      }
      onClose={props.onClose}
    >
      {text("name", "Name", { placeholder: "nightly" })}
      {text("to", "Place", {
        mono: true,
        hint: "A directory such as /mnt/backups, or s3://BUCKET/PREFIX.",
      })}
      {bucket ? (
        <>
          <FieldRow>
            {text("endpoint", "Endpoint", {
              optional: true,
              placeholder: "https://s3.example.org",
            })}
            {text("region", "Region", { optional: true, placeholder: "us-east-1" })}
          </FieldRow>
          <FieldRow>
            {text("accessKey", "Access key")}
            {text("secretKey", "Secret key", { type: "password" })}
          </FieldRow>
        </>
      ) : null}
      <SelectField
        label={bucket ? "Worker that opens the bucket" : "Worker with the directory"}
        value={node}
        choices={[
          ...workers,
          {
            value: SHARED,
            label: bucket ? "All workers" : "All workers mount it",
            hint: "Each of them can read and delete all backups",
          },
        ]}
        onChange={set("node")}
      />
      {text("passphrase", "Passphrase", {
        type: "password",
        hint: "Store it outside the cluster. Nobody can restore a backup without it.",
      })}
    </FormDialog>
  );
}
