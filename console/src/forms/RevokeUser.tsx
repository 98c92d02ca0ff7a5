import { useCallback } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { User } from "~/api/types/vpn";
import { useDialog } from "~/app/useDialog";
import { useLive } from "~/live/hooks";
import { showToast } from "~/ui/toasts";
import { Notice } from "~/ui/Notice";
import { FormDialog } from "./FormDialog";
import { useAction } from "./useAction";

export default function RevokeUser(props: { item: User; onClose(): void }) {
  const { item, onClose } = props;
  const { store } = useLive();
  const { show } = useDialog();
  const done = useCallback(
    (next: User) => {
      store.put("users", next);
      showToast(`${next.name} has new links`);
      show("user-link", next.id);
    },
    [store, show],
  );
  const action = useAction(sender("POST", apiPath("users/{user}:revoke", item.id)), done);
  return (
    <FormDialog
      title={`Revoke the links of ${item.name}`}
      submit="Revoke and make new ones"
      action={action}
      fields={[]}
      onSubmit={() => void action.run(undefined)}
      onClose={onClose}
    >
      <Notice tone="warn">
        The current subscription link and its server credentials stop working immediately. You must
        then give {item.name} the new link.
      </Notice>
    </FormDialog>
  );
}
