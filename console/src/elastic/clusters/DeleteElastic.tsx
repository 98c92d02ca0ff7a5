import { clusterPath } from "~/platform/api/paths";
import type { Cluster } from "~/platform/api/types/cluster";
import type { Closes } from "~/platform/kinds/kind";
import { RemoveDialog, deleting } from "~/platform/forms/RemoveDialog";

/** Deletes a cloud or VPN cluster, which the trash does not keep. */
export default function DeleteElastic(props: Closes & { item: Cluster }) {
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
