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
  });
  const [fields, set] = useFields({
    node: before.replicateTo,
    minutes: String(before.replicateEveryMinutes),
  });
  const edit = useEdit("volumes", item, apiPath("volumes/{volume}", item.id), onClose);
  const workers = useWorkers(item.pool).filter(({ value }) => value !== item.status.nodeName);
  const minutes = fields.node === "" ? before.replicateEveryMinutes : Number(fields.minutes) || 0;
  return (
    <FormDialog
      title={`Replication of ${item.name}`}
      description="If its worker is lost, a singleton starts from the replica."
      submit="Save"
      action={edit.action}
      fields={["replicateTo", "replicateEveryMinutes"]}
      onSubmit={() =>
        edit.save(changed(before, { replicateTo: fields.node, replicateEveryMinutes: minutes }))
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
        <TextField
          label="Interval"
          inputMode="numeric"
          suffix="minutes"
          hint="A failover loses the writes since the last replication."
          value={fields.minutes}
          onChange={set("minutes")}
          error={fieldError(edit.action.problem, "replicateEveryMinutes")}
        />
      )}
    </FormDialog>
  );
}
