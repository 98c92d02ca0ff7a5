import { useState } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError } from "~/forms/useAction";
import { useCreate } from "~/forms/useCreate";
import { useFields } from "~/forms/useFields";
import { FieldRow, TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { SIZE_ERROR, parseSize } from "~/util/bytes";
import { PoolField, useWorkers } from "./VolumeFields";

export default function NewVolume(props: { onClose(): void }) {
  const [fields, set] = useFields({ name: "", size: "10 GiB", pool: "", node: "" });
  const [sizeError, setSizeError] = useState<string>();
  const action = useCreate("volumes", sender("POST", apiPath("volumes")), props.onClose);
  const workers = useWorkers(fields.pool);

  function submit() {
    const { name, size, pool, node } = fields;
    const bytes = parseSize(size);
    setSizeError(bytes === undefined ? SIZE_ERROR : undefined);
    if (bytes !== undefined) {
      void action.run({
        name: name.trim(),
        bytes,
        pool: pool || undefined,
        node: node || undefined,
      });
    }
  }

  return (
    <FormDialog
      title="New volume"
      submit="Create volume"
      action={action}
      fields={["name", "bytes", "pool", "node"]}
      onSubmit={submit}
      onClose={props.onClose}
    >
      <FieldRow>
        <TextField
          label="Name"
          placeholder="data"
          value={fields.name}
          onChange={set("name")}
          error={fieldError(action.problem, "name")}
        />
        <TextField
          label="Size"
          hint="It can grow later, but not shrink."
          value={fields.size}
          onChange={set("size")}
          error={sizeError ?? fieldError(action.problem, "bytes")}
        />
      </FieldRow>
      <PoolField value={fields.pool} onChange={set("pool")} problem={action.problem} />
      <SelectField
        label="Worker"
        value={fields.node}
        choices={[{ value: "", label: "That of the first instance to use it" }, ...workers]}
        onChange={set("node")}
        error={fieldError(action.problem, "node")}
      />
    </FormDialog>
  );
}
