import { useState } from "react";
import { apiPath } from "~/platform/api/paths";
import type { Meta } from "~/platform/api/types/shared";
import { Switch } from "~/platform/ui/Switch";
import { RemoveDialog } from "~/platform/forms/RemoveDialog";

/** Removes a node. For a compromised one, it also lists the secrets that the node knew. */
export function RemoveNode(props: { item: Meta; onClose(): void }) {
  const [compromised, setCompromised] = useState(false);
  return (
    <RemoveDialog
      {...props}
      kind="nodes"
      title={`Remove ${props.item.name} from the cluster`}
      submit="Remove server"
      path={apiPath("nodes/{node}", props.item.id)}
      query={compromised ? { compromised } : {}}
      planned
    >
      <Switch
        label="It is compromised"
        hint="Removes it even with instances. An operation keeps the list of what you must replace."
        checked={compromised}
        onChange={setCompromised}
      />
    </RemoveDialog>
  );
}
