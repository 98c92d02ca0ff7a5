import type { ApiProblem } from "~/api/problem";
import { fieldError } from "~/forms/useAction";
import { useOffer } from "~/forms/useOffer";
import { useRoom } from "~/forms/useRoom";
import { FieldRow, TextArea, TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import type { Errors, Settings } from "./settings";

/** The state of a form that creates or changes an instance. */
export interface SettingsForm {
  fields: Settings;
  set(name: keyof Settings): (value: string) => void;
  problem: ApiProblem | undefined;
  errors: Errors;
}

/** The properties that bind a field to one setting. */
export function bind(form: SettingsForm, name: keyof Settings) {
  return {
    value: form.fields[name],
    onChange: form.set(name),
    error: form.errors[name] ?? fieldError(form.problem, name),
  };
}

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

export const RESTART_POLICIES = [
  { value: "always", label: "Always" },
  { value: "onFailure", label: "Only after a failure" },
  { value: "never", label: "Never" },
];

const FIRMWARES = [
  { value: "bios", label: "BIOS" },
  { value: "uefi", label: "UEFI" },
];

const CPU_MODELS = [
  { value: "", label: "Default", hint: "The best that all workers have." },
  ...["x86-64-v1", "x86-64-v2", "x86-64-v2-aes", "x86-64-v3", "x86-64-v4"].map((model) => ({
    value: model,
    label: model,
  })),
  { value: "host", label: "host", hint: "Migrates only to an identical processor." },
];

export function ClassField(props: SettingsForm) {
  return <SelectField label="If its worker is lost" choices={CLASSES} {...bind(props, "class")} />;
}

/** A flavor, or processors, memory and disk one by one. */
export function GuestSize(props: SettingsForm & { vm: boolean; onFlavor(flavor: string): void }) {
  const { vm, fields } = props;
  const { flavors } = useOffer("");
  const room = useRoom(fields.flavor);
  return (
    <>
      <SelectField
        label="Flavor"
        hint={room}
        choices={[{ value: "", label: "Custom size" }, ...flavors]}
        {...bind(props, "flavor")}
        onChange={props.onFlavor}
      />
      {fields.flavor === "" ? (
        <FieldRow>
          <TextField
            label="Processors"
            inputMode="decimal"
            placeholder="1"
            {...bind(props, "cpuMillis")}
          />
          <TextField
            label="Memory"
            placeholder={vm ? "1 GiB" : "512 MiB"}
            {...bind(props, "memoryBytes")}
          />
          <TextField
            label="Disk"
            placeholder={vm ? "10 GiB" : "No limit"}
            {...bind(props, "diskBytes")}
          />
        </FieldRow>
      ) : null}
    </>
  );
}

export function SshKeyField(props: SettingsForm) {
  return (
    <TextArea
      label="SSH public key"
      optional
      mono
      rows={2}
      placeholder="ssh-ed25519 AAAA…"
      hint="cloud-init installs it for the image's default user."
      {...bind(props, "sshKey")}
    />
  );
}

/** The virtual hardware that only virtual machines have. */
export function MachineFields(props: SettingsForm & { existing?: boolean }) {
  return (
    <>
      <FieldRow>
        <SelectField label="Firmware" choices={FIRMWARES} {...bind(props, "firmware")} />
        <SelectField
          label="Processor model"
          choices={props.existing ? CPU_MODELS.slice(1) : CPU_MODELS}
          {...bind(props, "cpuModel")}
        />
      </FieldRow>
      <TextField
        label="Bridges"
        optional
        placeholder="vmbr0"
        hint="Linux bridges of the worker. It gets a network card in each."
        {...bind(props, "bridges")}
      />
    </>
  );
}
