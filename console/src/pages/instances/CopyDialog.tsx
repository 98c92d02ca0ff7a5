import { sender } from "~/api/client";
import type { ApiPath } from "~/api/paths";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError } from "~/forms/useAction";
import { useFields } from "~/forms/useFields";
import { useOperation } from "~/forms/useOperation";
import { useWorkers } from "~/pages/volumes/VolumeFields";
import { Check } from "~/ui/CheckList";
import { TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";

/** No node can have this name. */
const ANY = "*";

/** The form for the new instance that a clone or a restore creates. */
export function CopyDialog(props: {
  title: string;
  description: string;
  submit: string;
  name: string;
  path: ApiPath<
    "instances/{instance}:clone" | "backup-repositories/{repository}/backups/{backup}:restore"
  >;
  onStarted?: () => void;
  onClose(): void;
}) {
  const [fields, set] = useFields({ name: props.name, node: ANY, stopped: false });
  const workers = useWorkers("");
  const action = useOperation(sender("POST", props.path), props.onStarted);
  return (
    <FormDialog
      title={props.title}
      description={props.description}
      submit={props.submit}
      action={action}
      fields={["name"]}
      onSubmit={() =>
        void action.run({
          name: fields.name.trim(),
          node: fields.node === ANY ? undefined : fields.node,
          running: fields.stopped ? false : undefined,
        })
      }
      onClose={props.onClose}
    >
      <TextField
        label="Name"
        value={fields.name}
        onChange={set("name")}
        error={fieldError(action.problem, "name")}
      />
      <SelectField
        label="Worker"
        hint="The instance stays stopped if one of its ports is taken there."
        value={fields.node}
        choices={[{ value: ANY, label: "Automatic" }, ...workers]}
        onChange={set("node")}
      />
      <Check label="Leave it stopped" checked={fields.stopped} onChange={set("stopped")} />
    </FormDialog>
  );
}
