import { apiPath } from "~/platform/api/paths";
import type { Volume } from "~/platform/api/types/instance";
import { RemoveDialog } from "~/platform/forms/RemoveDialog";

/** Deletes a volume after showing which data is deleted with it. */
export default function DeleteVolume(props: { item: Volume; onClose(): void }) {
  const { item, onClose } = props;
  return (
    <RemoveDialog
      kind="volumes"
      item={item}
      title={`Delete volume ${item.name}`}
      submit="Delete volume"
      path={apiPath("volumes/{volume}", item.id)}
      stays={`${item.name} is being deleted`}
      holdsData
      onClose={onClose}
    >
      {item.holdsData ? null : <p>Nothing was ever written to this volume.</p>}
    </RemoveDialog>
  );
}
