import { useState } from "react";
import { apiPath } from "~/api/paths";
import type { Instance } from "~/api/types/instance";
import { AccessFields } from "~/forms/AccessFields";
import { FormDialog } from "~/forms/FormDialog";
import { SecretFields, secretsPatch, usesOf } from "~/forms/SecretFields";
import { useEdit } from "~/forms/useEdit";
import { changed, useFields } from "~/forms/useFields";
import { useItems } from "~/live/hooks";
import { FieldRow, TextArea, TextField } from "~/ui/Field";
import { More } from "~/ui/More";
import { SelectField } from "~/ui/SelectField";
import {
  ClassField,
  GuestSize,
  MachineFields,
  RESTART_POLICIES,
  type SettingsForm,
  SshKeyField,
  bind,
} from "./InstanceFields";
import { isMachineImage } from "./guest";
import { type Errors, requestOf, settingsOf } from "./settings";

const USUAL = ["name", "image", "flavor", "ports", "backendNetwork", "keypair", "environment"];
const RARE = [
  "class",
  "shutdownSeconds",
  "bootOrder",
  "bootDelaySeconds",
  "sshKey",
  "cpuModel",
  "bridges",
];

/** Renames an instance or changes its settings; sends only what was changed. */
export default function EditInstance(props: { item: Instance; onClose(): void }) {
  const { item, onClose } = props;
  const vm = item.guest?.vm ?? false;
  const [before] = useState(() => settingsOf(item));
  const [variables] = useState(item.environment);
  const [fields, set] = useFields(before);
  const [secrets] = useState(item.secrets);
  const [uses, setUses] = useState(() => usesOf(secrets));
  const [errors, setErrors] = useState<Errors>({});
  const edit = useEdit("instances", item, apiPath("instances/{instance}", item.id), onClose);
  const { problem } = edit.action;
  const form = { fields, set, problem, errors };

  function submit() {
    // A flavor hides the size fields, so what was typed there does not count.
    const { cpuMillis, memoryBytes, diskBytes } = fields.flavor === "" ? fields : before;
    const next = { ...fields, cpuMillis, memoryBytes, diskBytes };
    const request = requestOf(changed(before, next), variables);
    setErrors(request.errors);
    if (Object.keys(request.errors).length === 0) {
      edit.save({ ...request.body, ...secretsPatch(uses, secrets) });
    }
  }

  return (
    <FormDialog
      title={`Edit ${item.name}`}
      description="Settings that cannot change while it runs take effect at its next start."
      submit="Save"
      action={edit.action}
      fields={[...USUAL, ...RARE, "secrets"]}
      onSubmit={submit}
      onOverwrite={edit.overwrite}
      onClose={onClose}
    >
      <TextField label="Name" {...bind(form, "name")} />
      <ImageField {...form} vm={vm} current={before.image} />
      <GuestSize {...form} vm={vm} onFlavor={set("flavor")} />
      <TextField
        label="Ports"
        optional
        placeholder="8080:80, 8443:443"
        hint="The worker's port, then the instance's."
        {...bind(form, "ports")}
      />
      <AccessFields {...form} />
      {vm ? null : (
        <TextArea
          label="Environment"
          optional
          mono
          placeholder="MODE=production"
          hint="NAME=VALUE sets a variable, a name alone keeps it, and deleting a line removes it."
          {...bind(form, "environment")}
        />
      )}
      {vm ? null : <SecretFields uses={uses} onChange={setUses} problem={problem} />}
      <More label="More" wrong={RARE.some((name) => name === problem?.field || name in errors)}>
        <ClassField {...form} />
        <BootFields {...form} vm={vm} />
        {vm ? <MachineFields {...form} existing /> : null}
        {vm ? <SshKeyField {...form} /> : null}
      </More>
    </FormDialog>
  );
}

function ImageField(props: SettingsForm & { vm: boolean; current: string }) {
  const { vm, current } = props;
  const choices = useItems("images")
    .items.filter(
      (image) =>
        image.id === current ||
        (image.complete && (vm ? image.layout === "iso" : !isMachineImage(image))),
    )
    .map(({ id, name }) => ({ value: id, label: name }));
  return (
    <SelectField
      label="Image"
      hint={vm ? "Choose an ISO to insert it, or None to eject it. The disk stays." : undefined}
      choices={vm ? [{ value: "", label: "None" }, ...choices] : choices}
      {...bind(props, "image")}
    />
  );
}

function BootFields(props: SettingsForm & { vm: boolean }) {
  return (
    <>
      <FieldRow>
        <SelectField
          label="Restart when it exits"
          choices={RESTART_POLICIES}
          {...bind(props, "restartPolicy")}
        />
        <TextField
          label="Shutdown timeout"
          inputMode="numeric"
          suffix="s"
          placeholder={props.vm ? "60" : "10"}
          {...bind(props, "shutdownSeconds")}
        />
      </FieldRow>
      <FieldRow>
        <TextField
          label="Boot order"
          inputMode="numeric"
          hint="Lower numbers start first."
          {...bind(props, "bootOrder")}
        />
        <TextField
          label="Boot delay"
          inputMode="numeric"
          suffix="s"
          hint="How long the next ones wait."
          {...bind(props, "bootDelaySeconds")}
        />
      </FieldRow>
    </>
  );
}
