import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Volume } from "~/api/types/instance";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError } from "~/forms/useAction";
import { useFields } from "~/forms/useFields";
import { useItems } from "~/live/hooks";
import { typeOf } from "~/pages/instances/guest";
import { TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { useAttachment } from "./useAttachment";

export default function AttachVolume(props: { item: Volume; onClose(): void }) {
  const { item, onClose } = props;
  const [fields, set] = useFields({ instance: "", path: "/data" });
  const action = useAttachment(
    sender("POST", apiPath("volumes/{volume}:attach", item.id)),
    "attach",
    onClose,
  );
  const instances = useItems("instances").items.filter((each) => each.guest && each.cluster === "");
  const chosen = instances.find(({ id }) => id === fields.instance);
  const container = chosen?.guest?.vm === false;
  return (
    <FormDialog
      title={`Attach ${item.name}`}
      submit="Attach volume"
      action={action}
      fields={["path"]}
      reason={chosen ? undefined : "Choose an instance."}
      onSubmit={() => void action.run(container ? fields : { instance: fields.instance })}
      onClose={onClose}
    >
      <SelectField
        label="Instance"
        placeholder="Choose one"
        value={fields.instance}
        choices={instances.map((instance) => ({
          value: instance.id,
          label: instance.name,
          hint: [typeOf(instance), instance.status.nodeName].filter(Boolean).join(" on "),
          reason: instance.class === "replica" ? "A replica cannot have volumes." : undefined,
        }))}
        onChange={set("instance")}
      />
      {container ? (
        <TextField
          label="Mount point"
          mono
          hint="A running container gets the volume at its next start."
          value={fields.path}
          onChange={set("path")}
          error={fieldError(action.problem, "path")}
        />
      ) : null}
    </FormDialog>
  );
}
