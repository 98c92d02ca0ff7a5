import { clusterPath } from "~/platform/api/paths";
import type { Meta } from "~/platform/api/types/shared";
import type { Closes } from "~/platform/kinds/kind";
import { RemoveDialog, deleting } from "~/platform/forms/RemoveDialog";

export default function DeleteElastic(props: Closes & { item: Meta }) {
  return (
    <RemoveDialog
      {...props}
      {...deleting("cluster", props.item)}
      kind="clusters"
      path={clusterPath(props.item.id)}
      planned
    />
  );
}
