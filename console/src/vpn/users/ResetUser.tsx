import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { User } from "~/platform/api/schema";
import { Confirm } from "~/platform/forms/Confirm";
import { useLive } from "~/platform/live/hooks";
import { bytes } from "~/platform/util/bytes";

export default function ResetUser({ item, onClose }: { item: User; onClose(): void }) {
  const { store } = useLive();
  return (
    <Confirm
      title={`Reset the usage of ${item.name}`}
      text={`${bytes(item.usedBytes)} no longer count against their limit. This cannot be undone.`}
      submit="Reset usage"
      done={`${item.name} is reset to 0`}
      run={(requestId) =>
        call(apiPath("users/{user}:reset", item.id), { method: "POST", requestId }).then((next) =>
          store.put("users", next),
        )
      }
      onClose={onClose}
    />
  );
}
