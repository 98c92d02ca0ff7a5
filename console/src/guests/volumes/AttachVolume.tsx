import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Volume } from "~/platform/api/types/instance";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useForm } from "~/platform/forms/useForm";
import { useItems } from "~/platform/live/hooks";
import { typeOf } from "~/guests/instances/guest";
import { useAttachment } from "./useAttachment";

export default function AttachVolume(props: { item: Volume; onClose(): void }) {
  const { item, onClose } = props;
  const form = useForm("AttachVolumeRequest", { path: "/data" });
  const action = useAttachment(
    sender("POST", apiPath("volumes/{volume}:attach", item.id)),
    "attach",
    onClose,
  );
  const instances = useItems("instances").items.filter((each) => each.guest && each.cluster === "");
  const chosen = instances.find(({ id }) => id === form.values.instance);
  const container = chosen?.guest?.vm === false;
  return (
    <FormDialog
      title={`Attach ${item.name}`}
      submit="Attach volume"
      action={action}
      form={form}
      reason={chosen ? undefined : "Choose an instance."}

      onClose={onClose}
    >
      <form.Select
        name="instance"
        label="Instance"
        placeholder="Choose one"

        choices={instances.map((instance) => ({
          value: instance.id,
          label: instance.name,
          hint: [typeOf(instance), instance.status.nodeName].filter(Boolean).join(" on "),
          reason: instance.class === "replica" ? "A replica cannot have volumes." : undefined,
        }))}
      />
      {container ? (
        <form.Text
          name="path"
          label="Mount point"
          mono
          hint="A running container gets the volume at its next start."
        />
      ) : null}
    </FormDialog>
  );
}
