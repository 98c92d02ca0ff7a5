import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Backups } from "~/api/types/work";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError, useAction } from "~/forms/useAction";
import { notANumber, useFields } from "~/forms/useFields";
import { FieldRow, TextField } from "~/ui/Field";
import { showToast } from "~/ui/toasts";

/** Sets where the cluster's backups go, and how often. An empty secret keeps the saved one. */
export function BackupSchedule(props: {
  saved: Backups | undefined;
  onSaved(): void;
  onClose(): void;
}) {
  const { saved } = props;
  const [fields, set] = useFields({
    to: saved?.to ?? "",
    everyHours: String(saved?.everyHours ?? 24),
    keep: String(saved?.keep ?? 7),
    passphrase: "",
    repeated: "",
    endpoint: saved?.endpoint ?? "",
    region: saved?.region ?? "",
    accessKey: "",
    secretKey: "",
  });
  const action = useAction(sender("PATCH", apiPath("backups")), () => {
    showToast("The backup schedule is saved");
    props.onSaved();
    props.onClose();
  });
  const field = (name: keyof typeof fields) => ({
    value: fields[name],
    onChange: set(name),
    error: fieldError(action.problem, name),
  });
  const bucket = fields.to.trim().startsWith("s3://");
  const kept = saved?.to === undefined ? "" : " Leave it empty to keep the saved one.";

  function submit() {
    const { to, everyHours, keep, passphrase } = fields;
    const ofBucket = (text: string) => (bucket && text.trim()) || undefined;
    void action.run({
      to: to.trim() || undefined,
      endpoint: ofBucket(fields.endpoint),
      region: ofBucket(fields.region),
      accessKey: ofBucket(fields.accessKey),
      secretKey: ofBucket(fields.secretKey),
      everyHours: count(everyHours),
      keep: count(keep),
      passphrase: passphrase || undefined,
    });
  }

  return (
    <FormDialog
      title="Backup schedule"
      description="Each backup is one encrypted file with the whole cluster."
      submit="Save"
      action={action}
      fields={["to", "everyHours", "keep", "passphrase", ...(bucket ? BUCKET_FIELDS : [])]}
      reason={fields.passphrase === fields.repeated ? undefined : "The passphrases differ."}
      onSubmit={submit}
      onClose={props.onClose}
    >
      <TextField
        label="Destination"
        placeholder="s3://bucket/covey"
        hint="An S3 bucket, or a directory on the active master."
        mono
        {...field("to")}
      />
      {bucket ? (
        <>
          <FieldRow>
            <TextField
              label="Endpoint"
              optional
              placeholder="https://s3.example.org"
              {...field("endpoint")}
            />
            <TextField label="Region" optional placeholder="us-east-1" {...field("region")} />
          </FieldRow>
          <FieldRow>
            <TextField label="Access key" hint={kept.trim()} {...field("accessKey")} />
            <TextField
              label="Secret key"
              type="password"
              autoComplete="new-password"
              hint={kept.trim()}
              {...field("secretKey")}
            />
          </FieldRow>
        </>
      ) : null}
      <FieldRow>
        <TextField
          label="Hours between backups"
          hint="0 for on demand only."
          inputMode="numeric"
          {...field("everyHours")}
        />
        <TextField label="Backups to keep" inputMode="numeric" {...field("keep")} />
      </FieldRow>
      <TextField
        label="Passphrase"
        type="password"
        autoComplete="new-password"
        hint={`Store it elsewhere: no backup can be restored without it.${kept}`}
        {...field("passphrase")}
      />
      <TextField
        label="Passphrase again"
        type="password"
        autoComplete="new-password"
        {...field("repeated")}
      />
    </FormDialog>
  );
}

const BUCKET_FIELDS = ["endpoint", "region", "accessKey", "secretKey"];

/** Passes on what is not a number, so that the API refuses it for its field. */
function count(text: string): number {
  return /^\d+$/.test(text.trim()) ? Number(text) : notANumber(text);
}
