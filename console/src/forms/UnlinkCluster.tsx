import { paths } from "~/api/paths";
import type { Cluster } from "~/api/types/cluster";
import { RemoveDialog } from "./RemoveDialog";

/** Unlinks a cluster, which keeps running. Its card is archived or removed. */
export default function UnlinkCluster(props: { item: Cluster; forget: boolean; onClose(): void }) {
  const { item, forget, onClose } = props;
  const path = `${paths.linkedCluster(item.id)}?unlink=true&forget=${forget}`;
  return (
    <RemoveDialog
      kind="clusters"
      item={item}
      title={forget ? `Forget ${item.name}` : `Unlink ${item.name}`}
      submit={forget ? "Forget it" : "Archive it"}
      path={path}
      planPath={`${path}&plan=true`}
      {...(forget ? {} : { stays: `${item.name} is archived` })}
      onClose={onClose}
    />
  );
}
