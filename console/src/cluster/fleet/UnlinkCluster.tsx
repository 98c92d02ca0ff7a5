import { clusterPath } from "~/platform/api/paths";
import type { Cluster } from "~/platform/api/types/cluster";
import { RemoveDialog } from "~/platform/forms/RemoveDialog";

/** Unlinks a cluster, which keeps running. Its card is archived or removed. */
export default function UnlinkCluster(props: { item: Cluster; forget?: boolean; onClose(): void }) {
  const { item, forget = false, onClose } = props;

  return (
    <RemoveDialog
      kind="clusters"
      item={item}
      title={forget ? `Forget ${item.name}` : `Unlink ${item.name}`}
      submit={forget ? "Forget it" : "Archive it"}
      path={clusterPath(item.id)}
      query={{ unlink: true, forget }}
      planned
      {...(forget ? {} : { stays: `${item.name} is archived` })}
      onClose={onClose}
    />
  );
}

export function ForgetCluster(props: { item: Cluster; onClose(): void }) {
  return <UnlinkCluster {...props} forget />;
}
