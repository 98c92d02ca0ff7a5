import { apiPath } from "~/platform/api/paths";
import type { Instance } from "~/platform/api/types/instance";
import { AccessFields } from "./AccessFields";
import { byId } from "~/platform/forms/choices";
import { COUNT_OR_NONE } from "~/platform/forms/codecs";
import { VariablesField } from "./VariablesField";
import { FormDialog } from "~/platform/forms/FormDialog";
import { SecretFields } from "~/guests/secrets/SecretFields";
import { useEdit } from "~/platform/forms/useEdit";
import { useEditForm } from "~/platform/forms/useForm";
import { useItems } from "~/platform/live/hooks";
import { FieldRow } from "~/platform/ui/Field";
import { More } from "~/platform/ui/More";
import { isMachineImage } from "./guest";
import {
  ClassField,
  GuestSize,
  MachineFields,
  RESTART_POLICIES,
  SshKeyField,
} from "./InstanceFields";
import { PORT_PAIRS, settingsOf } from "./settings";

/** Renames an instance or changes its settings; sends only what was changed. */
export default function EditInstance({ item, onClose }: { item: Instance; onClose(): void }) {
  const form = useEditForm("UpdateInstanceRequest", settingsOf(item));
  const edit = useEdit("instances", item, apiPath("instances/{instance}", item.id), onClose);
  const vm = item.guest?.vm ?? false;
  const images = useItems("images").items.filter(
    (image) =>
      image.id === form.initial.image ||
      (image.complete && (vm ? image.layout === "iso" : !isMachineImage(image))),
  );
  return (
    <FormDialog
      title={`Edit ${item.name}`}
      description="Settings that cannot change while it runs take effect at its next start."
      submit="Save"
      form={form}
      action={edit}
      // A custom size replaces the flavor only when one of its fields is changed.
      onSubmit={({ flavor, ...patch }) => edit.run(flavor ? { ...patch, flavor } : patch)}
      onClose={onClose}
    >
      <form.Text name="name" label="Name" />
      <form.Select
        name="image"
        label="Image"
        hint={
          vm
            ? "Choose an ISO to insert it, or None to eject it. The disk stays."
            : "A new image replaces the files outside its volumes. They go to the trash."
        }
        none={vm ? "None" : undefined}
        choices={byId(images)}
      />
      <GuestSize vm={vm} flavor={form.values.flavor} />
      <form.Text
        name="ports"
        label="Ports"
        as={PORT_PAIRS}
        optional
        placeholder="8080:80, 53:53/udp"
        hint="The worker's port, then the instance's."
      />
      <AccessFields />
      {vm ? null : <VariablesField names={item.environment} />}
      {vm ? null : <SecretFields />}
      <More label="More">
        <ClassField vm={vm} />
        <FieldRow>
          <form.Select
            name="restartPolicy"
            label="Restart when it exits"
            labels={RESTART_POLICIES}
          />
          <form.Text
            name="shutdownSeconds"
            label="Shutdown timeout"
            as={COUNT_OR_NONE}
            suffix="s"
            placeholder={vm ? "60" : "10"}
          />
        </FieldRow>
        <FieldRow>
          <form.Text
            name="bootOrder"
            label="Boot order"
            as={COUNT_OR_NONE}
            hint="Lower numbers start first."
          />
          <form.Text
            name="bootDelaySeconds"
            label="Boot delay"
            as={COUNT_OR_NONE}
            suffix="s"
            hint="How long the next ones wait."
          />
        </FieldRow>
        {vm ? <MachineFields existing /> : null}
        {vm ? <SshKeyField /> : null}
      </More>
    </FormDialog>
  );
}
