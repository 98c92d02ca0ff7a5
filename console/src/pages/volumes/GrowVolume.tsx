import { useState } from "react";
import { apiPath } from "~/api/paths";
import type { Volume } from "~/api/types/instance";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError } from "~/forms/useAction";
import { useEdit } from "~/forms/useEdit";
import { TextField } from "~/ui/Field";
import { SIZE_ERROR, binary, parseSize } from "~/util/bytes";

export default function GrowVolume(props: { item: Volume; onClose(): void }) {
  const { item, onClose } = props;
  const current = binary(item.bytes);
  const [size, setSize] = useState(current);
  const [sizeError, setSizeError] = useState<string>();
  const edit = useEdit("volumes", item, apiPath("volumes/{volume}", item.id), onClose);

  function submit() {
    const bytes = parseSize(size);
    setSizeError(bytes === undefined ? SIZE_ERROR : undefined);
    if (bytes !== undefined) {
      edit.save(size === current ? {} : { bytes });
    }
  }

  return (
    <FormDialog
      title={`Grow ${item.name}`}
      description={`It has ${current} now. A volume cannot shrink.`}
      submit="Grow volume"
      action={edit.action}
      fields={["bytes"]}
      onSubmit={submit}
      onOverwrite={edit.overwrite}
      onClose={onClose}
    >
      <TextField
        label="New size"
        hint="In a virtual machine, grow the partition and the file system afterwards."
        value={size}
        onChange={setSize}
        error={sizeError ?? fieldError(edit.action.problem, "bytes")}
      />
    </FormDialog>
  );
}
