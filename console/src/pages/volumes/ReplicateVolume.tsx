import { useState } from "react";
import { apiPath } from "~/api/paths";
import type { Volume } from "~/api/types/instance";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError } from "~/forms/useAction";
import { useEdit } from "~/forms/useEdit";
import { changed, useFields } from "~/forms/useFields";
import { TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { useWorkers } from "./VolumeFields";

/** Starts, changes or ends the replication of a volume. */
export default function ReplicateVolume(props: { item: Volume; onClose(): void }) {
  const { item, onClose } = props;
  const [before] = useState({
    replicateTo: item.replication?.nodeName ?? "",
    replicateEveryMinutes: item.replication?.everyMinutes ?? 15,
    maxDataLossMinutes: item.replication?.maxDataLossMinutes,
  });
  const [fields, set] = useFields({
    node: before.replicateTo,
    minutes: String(before.replicateEveryMinutes),
    maxLoss: String(before.maxDataLossMinutes ?? ""),
  });
  const edit = useEdit("volumes", item, apiPath("volumes/{volume}", item.id), onClose);
  const workers = useWorkers(item.pool).filter(({ value }) => value !== item.status.nodeName);
  const minutes = fields.node === "" ? before.replicateEveryMinutes : Number(fields.minutes) || 0;
  // Text that is no number becomes one that the API refuses.
  const typedLimit = /^\s*\d+\s*$/.test(fields.maxLoss) ? Number(fields.maxLoss) : -1;
  const limit =
    fields.node === "" || fields.maxLoss === "" ? before.maxDataLossMinutes : typedLimit;
  return (
    <FormDialog
      title={`Replication of ${item.name}`}
      description="If its worker is lost, a singleton starts from the replica."
      submit="Save"
      action={edit.action}
      fields={["replicateTo", "replicateEveryMinutes", "maxDataLossMinutes"]}
      onSubmit={() =>
        edit.save(
          changed(before, {
            replicateTo: fields.node,
            replicateEveryMinutes: minutes,
            maxDataLossMinutes: limit,
          }),
        )
      }
      onOverwrite={edit.overwrite}
      onClose={onClose}
    >
      <SelectField
        label="Replicate to"
        value={fields.node}
        choices={[{ value: "", label: "No replica" }, ...workers]}
        onChange={set("node")}
        error={fieldError(edit.action.problem, "replicateTo")}
      />
      {fields.node === "" ? null : (
        <>
          <TextField
            label="Interval"
            inputMode="numeric"
            suffix="minutes"
            hint="A failover loses the writes since the last replication."
            value={fields.minutes}
            onChange={set("minutes")}
            error={fieldError(edit.action.problem, "replicateEveryMinutes")}
          />
          <TextField
            label="Limit on data loss"
            optional
            inputMode="numeric"
            suffix="minutes"
            hint="If the replica is older, the singleton waits for your decision. The default is twice the interval."
            value={fields.maxLoss}
            onChange={set("maxLoss")}
            error={fieldError(edit.action.problem, "maxDataLossMinutes")}
          />
        </>
      )}
    </FormDialog>
  );
}
