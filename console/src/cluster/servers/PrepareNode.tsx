import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Node } from "~/platform/api/types/cluster";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useForm } from "~/platform/forms/useForm";
import { useOperation } from "~/platform/operations/useOperation";

const PROGRAMS = {
  vpn: "VPN: nftables",
  instances: "Containers: Podman, WireGuard, XFS tools",
  balancer: "Load balancers: HAProxy, keepalived",
  machines: "Virtual machines: QEMU",
  backups: "Backups of instances: restic",
};

/** Has a worker install the packages for some kinds of work, then shows the operation. */
export default function PrepareNode({ item, onClose }: { item: Node; onClose(): void }) {
  const form = useForm("PrepareNodeRequest", { programs: item.purposes });
  const action = useOperation(sender("POST", apiPath("nodes/{node}:prepare", item.id)));
  return (
    <FormDialog
      scope="topology"
      title={`Install packages on ${item.name}`}
      description="The server installs what is missing from its distribution. Nothing is removed."
      submit="Install"
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Checks name="programs" label="Programs for" labels={PROGRAMS} />
    </FormDialog>
  );
}
