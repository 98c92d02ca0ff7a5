import { apiPath } from "~/platform/api/paths";
import type { Volume } from "~/platform/api/types/instance";
import { SIZE } from "~/platform/forms/codecs";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useEdit } from "~/platform/forms/useEdit";
import { useEditForm } from "~/platform/forms/useForm";
import { binary } from "~/platform/util/bytes";

const SIZE_OR_NONE = { ...SIZE, clears: true };

export default function GrowVolume({ item, onClose }: { item: Volume; onClose(): void }) {
  const form = useEditForm("UpdateVolumeRequest", {
    ...item,
    bytes: item.grows ? null : item.bytes,
  });
  const edit = useEdit("volumes", item, apiPath("volumes/{volume}", item.id), onClose);
  return (
    <FormDialog
      title={`Resize ${item.name}`}
      description={
        item.grows
          ? "It grows by itself now. A size is a hard limit."
          : `It has ${binary(item.bytes)} now. A volume cannot shrink.`
      }
      submit="Resize volume"
      form={form}
      action={edit}
      onClose={onClose}
    >
      <form.Text
        name="bytes"
        label="New size"
        as={SIZE_OR_NONE}
        hint="Without a size, a container's volume grows by itself. In a virtual machine, grow the partition and the file system afterwards."
      />
    </FormDialog>
  );
}
