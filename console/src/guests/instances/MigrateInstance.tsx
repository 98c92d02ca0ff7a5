import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Node } from "~/platform/api/types/cluster";
import type { Instance } from "~/platform/api/types/instance";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useForm } from "~/platform/forms/useForm";
import { useOperation } from "~/platform/operations/useOperation";
import { useItems } from "~/platform/live/hooks";
import { isEmulating } from "./guest";

/** Moves an instance with its volumes to another worker, and shows the operation. */
export default function MigrateInstance(props: { item: Instance; onClose(): void }) {
  const { item, onClose } = props;
  const form = useForm("MigrateInstanceRequest");
  const action = useOperation(sender("POST", apiPath("instances/{instance}:migrate", item.id)));
  const vm = item.guest?.vm ?? false;
  const targets = useItems("nodes")
    .items.filter(({ id, roles }) => roles.includes("worker") && id !== item.status.node)
    .filter(({ purposes }) => purposes.includes("instances"))
    .map((worker) => ({
      value: worker.id,
      label: worker.name,
      hint: vm && isEmulating(worker) ? "Software emulation only." : undefined,
      reason: unfit(worker, vm),
    }));
  return (
    <FormDialog
      title={`Migrate ${item.name}`}
      description={describe(item)}
      submit="Migrate"
      action={action}
      form={form}
      reason={targets.length === 0 ? "The cluster has no other worker." : undefined}

      onClose={onClose}
    >
      <form.Select
        name="node"
        label="Target"
        hint={`If the migration fails or you cancel it, it stays on ${item.status.nodeName}.`}
        none="Choose automatically"
        choices={targets}
        onChange={action.clear}
      />
    </FormDialog>
  );
}

function unfit(worker: Node, vm: boolean): string | undefined {
  if (worker.status.state !== "Ready") {
    return "This worker is not ready.";
  }
  return vm && !worker.machines ? "This worker cannot run virtual machines." : undefined;
}

function describe({ guest, status }: Instance): string {
  if (status.state !== "Running") {
    return "Its disks move to the target, where it stays stopped.";
  }
  return guest?.vm
    ? "It keeps running while its disks and memory are copied, and pauses only to switch over."
    : "It runs while its data is copied, then stops for the last changes and starts on the target.";
}
