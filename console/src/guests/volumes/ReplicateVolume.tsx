import { apiPath } from "~/platform/api/paths";
import type { Volume } from "~/platform/api/types/instance";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useEdit } from "~/platform/forms/useEdit";
import { useEditForm } from "~/platform/forms/useForm";
import { useWorkers } from "./VolumeFields";

/** Starts, changes or ends the replication of a volume. */
export default function ReplicateVolume({ item, onClose }: { item: Volume; onClose(): void }) {
  const { nodeName, everySeconds = 900, maxDataLossMinutes } = item.replication ?? {};
  const form = useEditForm("UpdateVolumeRequest", {
    replicateTo: nodeName,
    replicateEverySeconds: everySeconds,
    maxDataLossMinutes,
  });
  const edit = useEdit("volumes", item, apiPath("volumes/{volume}", item.id), onClose);
  const workers = useWorkers(item.pool).filter(({ value }) => value !== item.status.nodeName);
  return (
    <FormDialog
      title={`Replication of ${item.name}`}
      description="If its worker is lost, a singleton starts from the replica."
      submit="Save"
      form={form}
      action={edit}
      onClose={onClose}
    >
      <form.Select name="replicateTo" label="Replicate to" none="No replica" choices={workers} />
      {form.values.replicateTo === "" ? null : (
        <>
          <form.Text
            name="replicateEverySeconds"
            label="Interval"
            suffix="seconds"
            hint="A failover loses the writes since the last replication."
          />
          <form.Text
            name="maxDataLossMinutes"
            label="Limit on data loss"
            optional
            suffix="minutes"
            help
          />
        </>
      )}
    </FormDialog>
  );
}
