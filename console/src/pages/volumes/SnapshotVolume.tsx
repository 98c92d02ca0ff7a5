import { useState } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Volume } from "~/api/types/instance";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError } from "~/forms/useAction";
import { useOperation } from "~/forms/useOperation";
import { TextField } from "~/ui/Field";

export default function SnapshotVolume(props: { item: Volume; onClose(): void }) {
  const { item, onClose } = props;
  const [name, setName] = useState("");
  const action = useOperation(sender("POST", apiPath("volumes/{volume}/snapshots", item.id)));
  return (
    <FormDialog
      title={`Take a snapshot of ${item.name}`}
      submit="Take snapshot"
      action={action}
      fields={["name"]}
      onSubmit={() => void action.run({ name: name.trim() })}
      onClose={onClose}
    >
      <TextField
        label="Name"
        placeholder="before-upgrade"
        value={name}
        onChange={setName}
        error={fieldError(action.problem, "name")}
      />
    </FormDialog>
  );
}
