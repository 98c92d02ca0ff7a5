import { Cpu } from "lucide-react";
import { sender } from "~/platform/api/client";
import { SELF, apiPath } from "~/platform/api/paths";
import type { Flavor } from "~/platform/api/types/instance";
import { SIZE, THOUSANDTHS, zeroAsEmpty } from "~/platform/forms/codecs";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useCreate } from "~/platform/forms/useCreate";
import { useForm } from "~/platform/forms/useForm";
import { type Closes, removeConfirmed } from "~/platform/kinds/kind";
import { kindPages } from "~/platform/kinds/kindPages";
import { useStreamed } from "~/platform/live/useList";
import { FieldRow } from "~/platform/ui/Field";
import { binary, bytes } from "~/platform/util/bytes";

/** The flavors: the CPU, memory and disk sizes of instances. */
export const { List, Item } = kindPages<Flavor>({
  noun: "Flavor",
  title: "Flavors",
  text: "The CPU, memory and disk that an instance gets.",
  icon: Cpu,
  empty: "A flavor is a size with a name, such as one processor and 512 MiB.",
  path: `${SELF}/flavors`,
  scope: "guests",
  useList: () => useStreamed("flavors"),
  columns: [
    { name: "Processors", of: ({ cpuMillis }) => cpuMillis / 1000 || "No limit" },
    { name: "Memory", of: ({ memoryBytes }) => (memoryBytes ? binary(memoryBytes) : "No limit") },
    { name: "Disk", of: ({ diskBytes }) => (diskBytes === 0 ? "No limit" : bytes(diskBytes)) },
  ],
  create: { label: "New flavor", form: NewFlavor },
  actions: [removeConfirmed((id) => apiPath("flavors/{flavor}", id))],
});

function NewFlavor({ onClose }: Closes) {
  const form = useForm("CreateFlavorRequest");
  const action = useCreate("flavors", sender("POST", apiPath("flavors")), onClose);
  return (
    <FormDialog
      title="New flavor"
      submit="Create flavor"
      form={form}
      action={action}
      onClose={onClose}
    >
      <FieldRow>
        <form.Text name="name" label="Name" placeholder="small" />
        <form.Text name="cpuMillis" label="Processors" as={THOUSANDTHS} />
      </FieldRow>
      <FieldRow>
        <form.Text name="memoryBytes" label="Memory" as={SIZE} placeholder="512 MiB" />
        <form.Text
          name="diskBytes"
          label="Disk"
          as={zeroAsEmpty(SIZE)}
          placeholder="No limit"
          optional
        />
      </FieldRow>
    </FormDialog>
  );
}
