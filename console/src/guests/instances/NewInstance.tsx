import { useState } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useItems } from "~/platform/live/hooks";
import { Emulation } from "./Emulation";
import { IMAGE_TYPES, isMachineImage } from "./guest";
import { ClassField, GuestSize, MachineFields, SshKeyField } from "./InstanceFields";
import { MountFields, PoolField } from "~/guests/volumes/VolumeFields";
import { FieldRow } from "~/platform/ui/Field";
import { More } from "~/platform/ui/More";
import { AccessFields } from "./AccessFields";
import { PORT } from "~/platform/forms/codecs";
import { FormDialog } from "~/platform/forms/FormDialog";
import { PORT_ERROR } from "~/platform/forms/port";
import { PlaceFields } from "./PlaceFields";
import { PrivilegeFields } from "./PrivilegeFields";
import { SecretFields } from "~/guests/secrets/SecretFields";
import { StartFields } from "./StartFields";
import { useCreate } from "~/platform/forms/useCreate";
import { useForm } from "~/platform/forms/useForm";

const NO_PORTS: Record<"outside" | "inside", number | null> = { outside: null, inside: null };

export default function NewInstance({ onClose }: { onClose(): void }) {
  const images = useItems("images").items;
  const flavors = useItems("flavors").items;
  const form = useForm(
    "CreateInstanceRequest",
    { firmware: "bios", diskBus: "scsi" },
    { ...NO_PORTS, udp: false },
  );
  const action = useCreate("instances", sender("POST", apiPath("instances")), onClose);
  const [flavor, setFlavor] = useState<string>();
  const { outside, inside, udp, prefer } = form.values;
  const image =
    images.find(({ id }) => id === form.values.image) ?? images.find(({ complete }) => complete);
  const vm = image !== undefined && isMachineImage(image);
  const bothOrNone = (port: number | null) =>
    port === null && (outside ?? inside) !== null ? PORT_ERROR : undefined;
  return (
    <FormDialog
      title="New instance"
      description={prefer === "" ? "It runs on the worker with the most free capacity." : undefined}
      submit="Create instance"
      form={form}
      action={action}
      reason={image ? undefined : "There is no image yet: get one under Images."}
      onClose={onClose}
    >
      <form.Text name="name" label="Name" placeholder="blog" />
      <form.Select
        name="image"
        label="Image"
        placeholder="Choose one"
        hint={image && `It runs as a ${vm ? "virtual machine" : "container"}.`}
        value={image?.id}
        choices={images.map(({ id, name, layout, complete }) => ({
          value: id,
          label: name,
          hint: IMAGE_TYPES[layout],
          reason: complete ? undefined : "The upload is incomplete.",
        }))}
      />
      {vm ? <Emulation node={prefer} /> : null}
      <GuestSize
        vm={vm}
        flavor={flavor ?? (vm ? "" : (flavors[0]?.id ?? ""))}
        onFlavor={setFlavor}
      />
      {vm ? <SshKeyField /> : null}
      <FieldRow>
        <form.Text
          name="outside"
          label="Worker port"
          as={PORT}
          placeholder="8080"
          validate={bothOrNone}
        />
        <form.Text
          name="inside"
          label="Instance port"
          as={PORT}
          placeholder={vm ? "22" : "80"}
          validate={bothOrNone}
        />
      </FieldRow>
      {outside === null ? null : <form.Switch name="udp" label="The port is UDP" />}
      <form.Fixed
        name="ports"
        value={
          outside && inside
            ? [{ outside, inside, ...(udp ? { protocol: "udp" as const } : {}) }]
            : []
        }
      />
      <ClassField vm={vm} />
      <AccessFields />
      <More label="More">
        <PlaceFields />
        {vm ? <MachineFields /> : null}
        {vm ? <PoolField /> : null}
        <MountFields vm={vm} />
        <StartFields container={!vm} />
        {vm ? null : <SecretFields />}
        {vm ? null : <PrivilegeFields />}
      </More>
    </FormDialog>
  );
}
