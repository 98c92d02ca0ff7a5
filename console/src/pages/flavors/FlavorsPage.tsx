import { Cpu } from "lucide-react";
import { useState } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Flavor } from "~/api/types/instance";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError } from "~/forms/useAction";
import { useCreate } from "~/forms/useCreate";
import { useFields } from "~/forms/useFields";
import { useStreamed } from "~/live/useList";
import { FieldRow, TextField } from "~/ui/Field";
import { binary, bytes, parseBytes } from "~/util/bytes";
import { type Column, type Ends, Parts } from "~/pages/parts/Parts";

const COLUMNS: readonly Column<Flavor>[] = [
  { name: "Processors", of: ({ cpuMillis }) => cpuMillis / 1000 },
  { name: "Memory", of: ({ memoryBytes }) => binary(memoryBytes) },
  { name: "Disk", of: ({ diskBytes }) => (diskBytes === 0 ? "No limit" : bytes(diskBytes)) },
];

/** Lists the flavors: the CPU, memory and disk sizes of instances. */
export default function FlavorsPage() {
  return (
    <Parts
      title="Flavors"
      pageIcon={Cpu}
      text="The CPU, memory and disk that an instance gets."
      add="New flavor"
      empty="Every instance needs a flavor, such as one processor and 512 MiB."
      list={useStreamed("flavors")}
      one={(id) => apiPath("flavors/{flavor}", id)}
      columns={COLUMNS}
      form={NewFlavor}
    />
  );
}

const NOT_A_SIZE = "Such as 512 MiB or 5 GB.";

function NewFlavor(props: Ends) {
  const [fields, set] = useFields({ name: "", cpu: "1", memory: "", disk: "" });
  const [wrong, setWrong] = useState({ cpu: false, memory: false, disk: false });
  const action = useCreate("flavors", sender("POST", apiPath("flavors")), props.onDone);

  function submit() {
    const cpuMillis = Math.round(Number(fields.cpu.replace(",", ".")) * 1000);
    const memoryBytes = parseBytes(fields.memory);
    const diskBytes = fields.disk.trim() === "" ? 0 : parseBytes(fields.disk);
    const now = {
      cpu: !(cpuMillis > 0),
      memory: memoryBytes === undefined,
      disk: diskBytes === undefined,
    };
    setWrong(now);
    if (!now.cpu && memoryBytes !== undefined && diskBytes !== undefined) {
      void action.run({ name: fields.name.trim(), cpuMillis, memoryBytes, diskBytes });
    }
  }

  return (
    <FormDialog
      title="New flavor"
      submit="Create flavor"
      action={action}
      fields={["name", "cpuMillis", "memoryBytes", "diskBytes"]}
      onSubmit={submit}
      onClose={props.onClose}
    >
      <FieldRow>
        <TextField
          label="Name"
          placeholder="small"
          value={fields.name}
          onChange={set("name")}
          error={fieldError(action.problem, "name")}
        />
        <TextField
          label="Processors"
          inputMode="decimal"
          value={fields.cpu}
          onChange={set("cpu")}
          error={wrong.cpu ? "Such as 0.5 or 2." : fieldError(action.problem, "cpuMillis")}
        />
      </FieldRow>
      <FieldRow>
        <TextField
          label="Memory"
          placeholder="512 MiB"
          value={fields.memory}
          onChange={set("memory")}
          error={wrong.memory ? NOT_A_SIZE : fieldError(action.problem, "memoryBytes")}
        />
        <TextField
          label="Disk"
          placeholder="No limit"
          optional
          value={fields.disk}
          onChange={set("disk")}
          error={wrong.disk ? NOT_A_SIZE : fieldError(action.problem, "diskBytes")}
        />
      </FieldRow>
    </FormDialog>
  );
}
