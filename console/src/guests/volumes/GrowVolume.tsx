import { apiPath } from "~/platform/api/paths";
import type { Volume } from "~/platform/api/types/instance";
import { SIZE } from "~/platform/forms/codecs";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useEdit } from "~/platform/forms/useEdit";
import { useEditForm } from "~/platform/forms/useForm";
import { binary } from "~/platform/util/bytes";

export default function GrowVolume({ item, onClose }: { item: Volume; onClose(): void }) {
  const form = useEditForm("UpdateVolumeRequest", item);
  const edit = useEdit("volumes", item, apiPath("volumes/{volume}", item.id), onClose);
  return (
    <FormDialog
      title={`Grow ${item.name}`}
      description={`It has ${binary(item.bytes)} now. A volume cannot shrink.`}
      submit="Grow volume"
      form={form}
      action={edit}
      onClose={onClose}
    >
      <form.Text
        name="bytes"
        label="New size"
        as={SIZE}
        hint="In a virtual machine, grow the partition and the file system afterwards."
      />
    </FormDialog>
  );
}
