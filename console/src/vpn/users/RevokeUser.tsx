import { useCallback } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { User } from "~/platform/api/types/vpn";
import { useDialog } from "~/platform/navigation/useDialog";
import { useLive } from "~/platform/live/hooks";
import { Notice } from "~/platform/ui/Notice";
import { showToast } from "~/platform/ui/toasts";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";

export default function RevokeUser(props: { item: User; onClose(): void }) {
  const { item, onClose } = props;
  const { store } = useLive();
  const { show } = useDialog();
  const done = useCallback(
    (next: User) => {
      store.put("users", next);
      showToast(`${next.name} has a new subscription URL`);
      show("user-link", next.id);
    },
    [store, show],
  );
  const action = useAction(sender("POST", apiPath("users/{user}:revoke", item.id)), done);
  return (
    <FormDialog
      title={`Revoke the credentials of ${item.name}`}
      submit="Revoke and make new ones"
      action={action}
      onClose={onClose}
    >
      <Notice tone="warn">
        The current subscription URL and all share links stop working immediately. You must then
        give {item.name} the new URL.
      </Notice>
    </FormDialog>
  );
}
