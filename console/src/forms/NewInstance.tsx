import { useState } from "react";
import { paths } from "~/api/paths";
import { useItems } from "~/live/hooks";
import { FieldRow, TextField } from "~/ui/Field";
import { More } from "~/ui/More";
import { SelectField } from "~/ui/SelectField";
import { AccessFields } from "./AccessFields";
import { FormDialog } from "./FormDialog";
import { ImageAndFlavor, missing } from "./ImageAndFlavor";
import { PlaceFields, placeOf } from "./PlaceFields";
import { DEFAULT_PRIVILEGES, PrivilegeFields, privilegesOf } from "./PrivilegeFields";
import { StartFields, startOf } from "./StartFields";
import { PORT_ERROR, parsePort } from "./inbound";
import { fieldError } from "./useAction";
import { useCreate } from "./useCreate";
import { useFields } from "./useFields";

const CLASSES = [
  {
    value: "keep",
    label: "Stays there",
    hint: "The instance waits for its worker and keeps its disk.",
  },
  {
    value: "replica",
    label: "Another is started elsewhere",
    hint: "It may run twice for a while.",
  },
  {
    value: "singleton",
    label: "Moves, and never runs twice",
    hint: "It is stopped there before it is started elsewhere.",
  },
] as const;

/** Those behind "More". */
const RARE = ["node", "prefer", "apart", "together", "environment", "userData", "maxProcesses"];

export default function NewInstance(props: { onClose(): void }) {
  const images = useItems("images").items;
  const flavors = useItems("flavors").items;
  const ready = images.find((image) => image.whole);
  const [fields, set] = useFields({
    name: "",
    image: ready?.id ?? "",
    flavor: flavors[0]?.id ?? "",
    outside: "",
    inside: "",
    class: "keep",
    backendNetwork: "",
    keypair: "",
    node: "",
    only: false,
    apart: "",
    together: "",
    environment: "",
    userData: "",
    ...DEFAULT_PRIVILEGES,
  });
  const [portError, setPortError] = useState<string>();
  const action = useCreate("instances", paths.instances, props.onClose);

  function submit() {
    const { name, image, flavor, outside, inside, backendNetwork, keypair } = fields;
    const given = { image, flavor, class: fields.class, backendNetwork, keypair };
    const published = outside !== "" || inside !== "";
    const port = { outside: parsePort(outside), inside: parsePort(inside) };
    const wrong = published && (port.outside === undefined || port.inside === undefined);
    setPortError(wrong ? PORT_ERROR : undefined);
    if (!wrong) {
      const ports = published ? [port] : [];
      const more = { ...placeOf(fields), ...startOf(fields), ...privilegesOf(fields) };
      void action.run({ ...given, ...more, name: name.trim(), ports });
    }
  }

  return (
    <FormDialog
      title="New instance"
      description={
        fields.node === "" ? "It runs on the worker with the most free capacity." : undefined
      }
      submit="Create instance"
      action={action}
      fields={["name", "image", "flavor", "class", "backendNetwork", "keypair", ...RARE]}
      reason={missing(ready !== undefined, flavors.length > 0)}
      onSubmit={submit}
      onClose={props.onClose}
    >
      <TextField
        label="Name"
        placeholder="blog"
        value={fields.name}
        onChange={set("name")}
        error={fieldError(action.problem, "name")}
      />
      <ImageAndFlavor fields={fields} set={set} problem={action.problem} />
      <FieldRow>
        <TextField
          label="Worker port"
          inputMode="numeric"
          placeholder="8080"
          value={fields.outside}
          onChange={set("outside")}
          error={portError}
        />
        <TextField
          label="Instance port"
          inputMode="numeric"
          placeholder="80"
          value={fields.inside}
          onChange={set("inside")}
        />
      </FieldRow>
      <SelectField
        label="If its worker is lost"
        value={fields.class}
        choices={CLASSES}
        onChange={set("class")}
        error={fieldError(action.problem, "class")}
      />
      <AccessFields fields={fields} set={set} problem={action.problem} />
      <More label="More" wrong={RARE.includes(action.problem?.field ?? "")}>
        <PlaceFields fields={fields} set={set} onOnly={set("only")} problem={action.problem} />
        <StartFields fields={fields} set={set} problem={action.problem} />
        <PrivilegeFields fields={fields} set={set} problem={action.problem} />
      </More>
    </FormDialog>
  );
}
