import { clusterPath } from "~/platform/api/paths";
import type { Cluster } from "~/platform/api/types/cluster";
import type { Closes } from "~/platform/kinds/kind";
import { RemoveDialog, deleting } from "~/platform/forms/RemoveDialog";

export default function DeleteElastic(props: Closes & { item: Cluster }) {
  return (
    <RemoveDialog
      {...props}
      {...deleting(props.item.elastic?.application ?? "cluster", props.item)}
      kind="clusters"
      path={clusterPath(props.item.id)}
      planned
    />
  );
}
