import { SIZE, THOUSANDTHS, TRIMMED } from "~/platform/forms/codecs";
import { useEnclosingForm } from "~/platform/forms/useForm";
import { useOffer } from "./useOffer";
import { useRoom } from "./useRoom";
import { FieldRow } from "~/platform/ui/Field";
import { DISK } from "./settings";

const CLASSES = {
  keep: ["Stays there", "The instance waits for its worker and keeps its disk."],
  replica: ["Another is started elsewhere", "It may run twice for a while."],
  singleton: ["Moves, and never runs twice", "It is stopped there before it is started elsewhere."],
} as const;

export const RESTART_POLICIES = {
  always: "Always",
  onFailure: "Only after a failure",
  never: "Never",
};

const CPU_MODELS = [
  { value: "", label: "Default", hint: "The best that all workers have." },
  ...["x86-64-v1", "x86-64-v2", "x86-64-v2-aes", "x86-64-v3", "x86-64-v4"].map((model) => ({
    value: model,
    label: model,
  })),
  { value: "host", label: "host", hint: "Migrates only to an identical processor." },
];

const useInstanceForm = useEnclosingForm<"UpdateInstanceRequest">;

export function ClassField({ vm }: { vm: boolean }) {
  const form = useInstanceForm();
  return (
    <>
      <form.Select name="class" label="If its worker is lost" labels={CLASSES} />
      {form.values.class === "singleton" || form.values.protect ? (
        <form.Check name="protect" label="Protect its data with a replica on another worker" />
      ) : null}
      {form.values.class === "singleton" && !vm ? (
        <form.Check
          name="disposableDisk"
          label="Move it even if that loses data outside its volumes"
        />
      ) : null}
    </>
  );
}

/** A flavor, or processors, memory and disk one by one. */
export function GuestSize(props: { vm: boolean; flavor: string; onFlavor?(id: string): void }) {
  const { vm, flavor } = props;
  const form = useInstanceForm();
  const { flavors } = useOffer("");
  const room = useRoom(flavor);
  return (
    <>
      <form.Select
        name="flavor"
        label="Flavor"
        hint={room}
        none="Custom size"
        choices={flavors}
        value={flavor}
        onChange={props.onFlavor}
      />
      {flavor === "" ? (
        <FieldRow>
          <form.Text
            name="cpuMillis"
            label="Processors"
            as={THOUSANDTHS}
            placeholder={vm ? "1" : "No limit"}
          />
          <form.Text
            name="memoryBytes"
            label="Memory"
            as={SIZE}
            placeholder={vm ? "1 GiB" : "No limit"}
          />
          <form.Text
            name="diskBytes"
            label="Disk"
            as={DISK}
            placeholder={vm ? "10 GiB" : "No limit"}
          />
        </FieldRow>
      ) : null}
    </>
  );
}

export function SshKeyField() {
  const form = useInstanceForm();
  return (
    <form.Area
      name="sshKey"
      label="SSH public key"
      as={TRIMMED}
      optional
      mono
      rows={2}
      placeholder="ssh-ed25519 AAAA…"
      hint="cloud-init installs it for the image's default user."
    />
  );
}

/** The virtual hardware that only virtual machines have. */
export function MachineFields(props: { existing?: boolean }) {
  const form = useInstanceForm();
  return (
    <>
      <FieldRow>
        <form.Select name="firmware" label="Firmware" labels={{ bios: "BIOS", uefi: "UEFI" }} />
        <form.Select
          name="cpuModel"
          label="Processor model"
          choices={props.existing ? CPU_MODELS.slice(1) : CPU_MODELS}
        />
      </FieldRow>
      <form.Select
        name="diskBus"
        label="Disk bus"
        labels={{
          scsi: "SCSI (virtio)",
          virtio: "virtio-blk",
          sata: "SATA, for systems without virtio drivers",
        }}
      />
      <form.Text name="bridges" label="Bridges" optional placeholder="vmbr0" help />
    </>
  );
}
