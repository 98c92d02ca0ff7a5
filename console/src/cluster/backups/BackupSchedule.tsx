import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Backups } from "~/platform/api/types/work";
import { BucketFields } from "./BucketFields";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import { FieldRow } from "~/platform/ui/Field";
import { showToast } from "~/platform/ui/toasts";

/** Sets where the cluster's backups go, and how often. An empty secret keeps the saved one. */
export function BackupSchedule(props: {
  saved: Backups | undefined;
  onSaved(): void;
  onClose(): void;
}) {
  const { saved } = props;
  const form = useForm(
    "UpdateBackupScheduleRequest",
    saved?.to === undefined ? { everyHours: 1, keep: 7, savesData: true } : saved,
    { repeated: "" },
  );
  const send = sender("PATCH", apiPath("backups"));
  // The form leaves an empty field out, which would keep the saved time.
  const sendAll: typeof send = (body, requestId) => send({ at: "", ...body }, requestId);
  const action = useAction(sendAll, () => {
    showToast("The backup schedule is saved");
    props.onSaved();
    props.onClose();
  });
  const { to, savesData, passphrase, repeated } = form.values;
  const kept = saved?.to === undefined ? "" : " Leave it empty to keep the saved one.";
  return (
    <FormDialog
      title="Backup schedule"
      description="One destination and one passphrase are enough to bring the whole cluster back."
      submit="Save"
      form={form}
      action={action}
      reason={passphrase === repeated ? undefined : "The passphrases differ."}
      onClose={props.onClose}
    >
      <form.Text name="to" label="Destination" placeholder="s3://bucket/covey" help mono />
      {to.startsWith("s3://") ? <BucketFields keyHint={kept.trim()} /> : null}
      <FieldRow>
        <form.Text name="everyHours" label="Hours between backups" help />
        <form.Text name="at" label="Time of day" placeholder="03:30" optional />
      </FieldRow>
      <form.Text name="keep" label="Backups to keep" help />
      <form.Switch name="savesData" label="Save projects, instances, volumes and images" />
      {savesData ? <form.Text name="excluded" label="Leave out" optional help /> : null}
      <form.Text
        name="passphrase"
        label="Passphrase"
        type="password"
        autoComplete="new-password"
        hint={`Store it elsewhere: no backup can be restored without it.${kept}`}
      />
      <form.Text
        name="repeated"
        label="Passphrase again"
        type="password"
        autoComplete="new-password"
      />
    </FormDialog>
  );
}
