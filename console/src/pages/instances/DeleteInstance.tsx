import { apiPath } from "~/api/paths";
import type { Instance } from "~/api/types/instance";
import { RemoveDialog } from "~/forms/RemoveDialog";
import { Notice } from "~/ui/Notice";
import { binary } from "~/util/bytes";
import { ROOT } from "./guest";

/** Deletes an instance after showing which data is deleted with it. */
export default function DeleteInstance(props: { item: Instance; onClose(): void }) {
  const { item, onClose } = props;
  const volumes = item.guest?.volumes ?? [];
  const root = volumes.find(({ path }) => path === ROOT);
  const kept = volumes.filter((volume) => volume !== root).map(({ name }) => name);
  return (
    <RemoveDialog
      kind="instances"
      item={item}
      title={`Delete instance ${item.name}`}
      submit="Delete instance"
      path={apiPath("instances/{instance}", item.id)}
      onClose={onClose}
    >
      <p>The instance stops immediately and its disk is deleted.</p>
      {root ? (
        <Notice tone="warn">
          This deletes its root volume {root.name} ({binary(root.bytes)}), including any snapshots
          and the replica.
        </Notice>
      ) : null}
      {kept.length > 0 ? <p>These volumes are detached and kept: {kept.join(", ")}.</p> : null}
    </RemoveDialog>
  );
}
