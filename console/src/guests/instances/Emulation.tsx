import { useItems } from "~/platform/live/hooks";
import { Notice } from "~/platform/ui/Notice";
import { isEmulating } from "./guest";

/** Warns when a worker, or without `node` every worker, cannot run virtual machines with KVM. */
export function Emulation(props: { node: string }) {
  const workers = useItems("nodes").items.filter(({ id, roles }) =>
    props.node === "" ? roles.includes("worker") : id === props.node,
  );
  const able = workers.filter(({ machines }) => machines);
  const name = props.node === "" ? undefined : workers[0]?.name;
  if (workers.length === 0 || !able.every(isEmulating)) {
    return null;
  }
  return able.length === 0 ? (
    <Notice tone="warn">
      {name ? `Worker ${name} cannot` : "No worker can"} run virtual machines. Install QEMU first.
    </Notice>
  ) : (
    <Notice tone="warn" title="Software emulation.">
      {name ? `Worker ${name} has no` : "No worker has"} KVM, so virtual machines run many times
      slower.
    </Notice>
  );
}
