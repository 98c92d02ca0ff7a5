import { useCallback, useState } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Node } from "~/api/types/cluster";
import type { Operation } from "~/api/types/work";
import { useDialog } from "~/app/useDialog";
import { useLive } from "~/live/hooks";
import { CheckList } from "~/ui/CheckList";
import { FormDialog } from "./FormDialog";
import { fieldError, useAction } from "./useAction";

const PROGRAMS = [
  { value: "vpn", label: "VPN: nftables" },
  { value: "instances", label: "Containers: Podman, WireGuard, XFS tools" },
  { value: "balancer", label: "Load balancers: HAProxy, keepalived" },
  { value: "machines", label: "Virtual machines: QEMU" },
  { value: "backups", label: "Backups of instances: restic" },
] as const;

/** Has a worker install the packages for some kinds of work, then shows the operation. */
export default function PrepareNode(props: { item: Node; onClose(): void }) {
  const { item } = props;
  const { store } = useLive();
  const { show } = useDialog();
  const [chosen, setChosen] = useState<readonly string[]>(item.purposes);
  const done = useCallback(
    (operation: Operation) => {
      store.put("operations", operation);
      show("operation", operation.id);
    },
    [store, show],
  );
  const action = useAction(sender("POST", apiPath("nodes/{node}:prepare", item.id)), done);
  const programs = PROGRAMS.map(({ value }) => value).filter((value) => chosen.includes(value));
  return (
    <FormDialog
      scope="topology"
      title={`Install packages on ${item.name}`}
      description="The server installs what is missing from its distribution.  Nothing is removed."
      submit="Install"
      action={action}
      fields={["programs"]}
      onSubmit={() => void action.run({ programs })}
      onClose={props.onClose}
    >
      <CheckList
        label="Programs for"
        items={PROGRAMS}
        chosen={chosen}
        onChange={setChosen}
        error={fieldError(action.problem, "programs")}
      />
    </FormDialog>
  );
}
