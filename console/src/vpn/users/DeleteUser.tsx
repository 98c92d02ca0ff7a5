import { apiPath } from "~/platform/api/paths";
import type { Meta } from "~/platform/api/types/shared";
import type { Closes } from "~/platform/kinds/kind";
import { RemoveDialog, deleting } from "~/platform/forms/RemoveDialog";

export default function DeleteUser(props: Closes & { item: Meta }) {
  return (
    <RemoveDialog
      {...props}
      {...deleting("user", props.item)}
      kind="users"
      path={apiPath("users/{user}", props.item.id)}
    >
      <p>
        The user is disconnected immediately and the subscription URL stops working. Their usage
        remains only in the totals.
      </p>
    </RemoveDialog>
  );
}
