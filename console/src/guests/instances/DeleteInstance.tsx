import { apiPath } from "~/platform/api/paths";
import type { Instance } from "~/platform/api/types/instance";
import { RemoveDialog } from "~/platform/forms/RemoveDialog";
import { ROOT } from "./guest";

/** Deletes an instance after showing which data is deleted with it. */
export default function DeleteInstance(props: { item: Instance; onClose(): void }) {
  const { item, onClose } = props;
  const volumes = item.guest?.volumes ?? [];
  const kept = volumes.filter(({ path }) => path !== ROOT).map(({ name }) => name);
  return (
    <RemoveDialog
      kind="instances"
      item={item}
      title={`Delete instance ${item.name}`}
      submit="Delete instance"
      path={apiPath("instances/{instance}", item.id)}
      holdsData
      onClose={onClose}
    >
      <p>The instance stops immediately and its disk is deleted.</p>
      {kept.length > 0 ? <p>These volumes are detached and kept: {kept.join(", ")}.</p> : null}
    </RemoveDialog>
  );
}
