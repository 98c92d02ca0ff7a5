import { apiPath } from "~/platform/api/paths";
import type { Meta } from "~/platform/api/types/shared";
import type { Closes } from "~/platform/kinds/kind";
import { RemoveDialog, deleting } from "~/platform/forms/RemoveDialog";

export default function DeleteRoute(props: Closes & { item: Meta }) {
  return (
    <RemoveDialog
      {...props}
      {...deleting("route", props.item)}
      kind="routes"
      path={apiPath("routes/{route}", props.item.id)}
      planned
    />
  );
}
