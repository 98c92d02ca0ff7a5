import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Instance } from "~/api/types/instance";
import { TextField } from "~/ui/Field";
import { FormDialog } from "./FormDialog";
import { fieldError } from "./useAction";
import { useFields } from "./useFields";
import { useOperation } from "./useOperation";

/** Creates an image from an instance's disk and shows the operation's progress. */
export default function SnapshotInstance(props: { item: Instance; onClose(): void }) {
  const { item, onClose } = props;
  const [fields, set] = useFields({ name: `${item.name}-image` });
  const action = useOperation(sender("POST", apiPath("instances/{instance}/snapshots", item.id)));
  return (
    <FormDialog
      title={`Make an image of ${item.name}`}
      description="The instance is paused while its disk is copied."
      submit="Make image"
      action={action}
      fields={["name"]}
      onSubmit={() => void action.run({ name: fields.name.trim() })}
      onClose={onClose}
    >
      <TextField
        label="Name of the image"
        value={fields.name}
        onChange={set("name")}
        error={fieldError(action.problem, "name")}
      />
    </FormDialog>
  );
}
