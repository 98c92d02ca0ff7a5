import { useState } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import { useItems } from "~/live/hooks";
import { Emulation } from "~/pages/instances/Emulation";
import {
  ClassField,
  GuestSize,
  MachineFields,
  SshKeyField,
} from "~/pages/instances/InstanceFields";
import { IMAGE_TYPES, isMachineImage } from "~/pages/instances/guest";
import { type Errors, NEW_SETTINGS, requestOf } from "~/pages/instances/settings";
import { type Mount, MountFields, PoolField } from "~/pages/volumes/VolumeFields";
import { FieldRow, TextField } from "~/ui/Field";
import { More } from "~/ui/More";
import { SelectField } from "~/ui/SelectField";
import { AccessFields } from "./AccessFields";
import { FormDialog } from "./FormDialog";
import { missing } from "./ImageAndFlavor";
import { PlaceFields, placeOf } from "./PlaceFields";
import { DEFAULT_PRIVILEGES, PrivilegeFields, privilegesOf } from "./PrivilegeFields";
import { SecretFields, type SecretUse, secretsPatch } from "./SecretFields";
import { StartFields, startOf } from "./StartFields";
import { PORT_ERROR, parsePort } from "./inbound";
import { fieldError } from "./useAction";
import { useCreate } from "./useCreate";
import { useFields } from "./useFields";

/** Fields that show their own errors: USUAL outside "More", RARE inside it. */
const USUAL = ["name", "image", "flavor", "class", "backendNetwork", "keypair", "sshKey"];
const RARE = ["node", "prefer", "apart", "together", "environment", "userData", "maxProcesses"];
const MACHINE = ["pool", "cpuModel", "bridges"];

export default function NewInstance(props: { onClose(): void }) {
  const images = useItems("images").items;
  const flavors = useItems("flavors").items;
  const [typed, set] = useFields({
    ...NEW_SETTINGS,
    ...DEFAULT_PRIVILEGES,
    outside: "",
    inside: "",
    node: "",
    only: false,
    apart: "",
    together: "",
    userData: "",
    pool: "",
    secrets: [] as readonly SecretUse[],
    volumes: [] as readonly Mount[],
  });
  const [flavor, setFlavor] = useState<string>();
  const [errors, setErrors] = useState<Errors>({});
  const action = useCreate("instances", sender("POST", apiPath("instances")), props.onClose);
  const image =
    images.find(({ id }) => id === typed.image) ?? images.find(({ complete }) => complete);
  const vm = image !== undefined && isMachineImage(image);
  const fields = {
    ...typed,
    image: image?.id ?? "",
    flavor: flavor ?? (vm ? "" : (flavors[0]?.id ?? "")),
  };
  const { problem } = action;
  const form = { fields, set, problem, errors };
  const rare = [...RARE, ...MACHINE, "secrets"];

  function submit() {
    const { name, image, flavor, outside, inside, backendNetwork, keypair } = fields;
    const { cpuMillis, memoryBytes, diskBytes, sshKey, firmware, cpuModel, bridges } = fields;
    const chosen = {
      name,
      image,
      class: fields.class,
      backendNetwork,
      keypair,
      ...(flavor === "" ? { cpuMillis, memoryBytes, diskBytes } : { flavor }),
      ...(vm ? { sshKey, firmware, cpuModel, bridges } : {}),
      ports: outside === "" && inside === "" ? "" : `${outside}:${inside}`,
    };
    const request = requestOf(chosen);
    setErrors(request.errors);
    if (Object.keys(request.errors).length === 0) {
      const own = vm
        ? { userData: fields.userData, pool: fields.pool || undefined }
        : { ...startOf(fields), ...secretsPatch(fields.secrets), ...privilegesOf(fields) };
      const volumes = fields.volumes.map(({ volume, path }) =>
        vm ? { volume } : { volume, path },
      );
      void action.run({ ...request.body, ...placeOf(fields), ...own, volumes });
    }
  }

  const portError = (text: string) =>
    errors.ports !== undefined && parsePort(text) === undefined ? PORT_ERROR : undefined;
  return (
    <FormDialog
      title="New instance"
      description={
        fields.node === "" ? "It runs on the worker with the most free capacity." : undefined
      }
      submit="Create instance"
      action={action}
      fields={[...USUAL, ...rare]}
      reason={missing(image !== undefined, true)}
      onSubmit={submit}
      onClose={props.onClose}
    >
      <TextField
        label="Name"
        placeholder="blog"
        value={fields.name}
        onChange={set("name")}
        error={fieldError(problem, "name")}
      />
      <SelectField
        label="Image"
        placeholder="Choose one"
        hint={image && `It runs as a ${vm ? "virtual machine" : "container"}.`}
        value={fields.image}
        choices={images.map(({ id, name, layout, complete }) => ({
          value: id,
          label: name,
          hint: IMAGE_TYPES[layout],
          reason: complete ? undefined : "The upload is incomplete.",
        }))}
        onChange={set("image")}
        error={fieldError(problem, "image")}
      />
      {vm ? <Emulation node={fields.node} /> : null}
      <GuestSize {...form} vm={vm} onFlavor={setFlavor} />
      {vm ? <SshKeyField {...form} /> : null}
      <FieldRow>
        <TextField
          label="Worker port"
          inputMode="numeric"
          placeholder="8080"
          value={fields.outside}
          onChange={set("outside")}
          error={portError(fields.outside)}
        />
        <TextField
          label="Instance port"
          inputMode="numeric"
          placeholder={vm ? "22" : "80"}
          value={fields.inside}
          onChange={set("inside")}
          error={portError(fields.inside)}
        />
      </FieldRow>
      <ClassField {...form} />
      <AccessFields {...form} />
      <More label="More" wrong={rare.includes(problem?.field ?? "")}>
        <PlaceFields {...form} onOnly={set("only")} />
        {vm ? <MachineFields {...form} /> : null}
        {vm ? <PoolField value={fields.pool} onChange={set("pool")} problem={problem} /> : null}
        <MountFields vm={vm} mounts={fields.volumes} onChange={set("volumes")} />
        <StartFields {...form} vm={vm} />
        {vm ? null : (
          <SecretFields uses={fields.secrets} onChange={set("secrets")} problem={problem} />
        )}
        {vm ? null : <PrivilegeFields {...form} />}
      </More>
    </FormDialog>
  );
}
