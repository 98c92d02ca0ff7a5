import { apiPath } from "~/platform/api/paths";
import type { Meta } from "~/platform/api/types/shared";
import type { Closes } from "~/platform/kinds/kind";
import { RemoveDialog, deleting } from "~/platform/forms/RemoveDialog";

export default function DeleteInbound(props: Closes & { item: Meta }) {
  return (
    <RemoveDialog
      {...props}
      {...deleting("inbound", props.item)}
      kind="inbounds"
      path={apiPath("inbounds/{inbound}", props.item.id)}
      planned
    />
  );
}
