import { useCallback } from "react";
import { call } from "~/api/client";
import { paths } from "~/api/paths";
import type { Cluster } from "~/api/types/cluster";
import type { Operation } from "~/api/types/work";
import { useDialog } from "~/app/useDialog";
import { useLive } from "~/live/hooks";
import { type Action, useAction } from "./useAction";

/** Updates an elastic cluster and shows the rollout's progress if the change starts one. */
export function useRollout(cluster: string, onClose: () => void): Action<object> {
  const { store } = useLive();
  const { show } = useDialog();
  const send = useCallback(
    (body: object, requestId: string) =>
      call<Operation | Cluster>(paths.linkedCluster(cluster), { method: "PATCH", body, requestId }),
    [cluster],
  );
  const done = useCallback(
    (answer: Operation | Cluster) => {
      if ("attempt" in answer) {
        store.put("operations", answer);
        show("operation", answer.id);
      } else {
        onClose();
      }
    },
    [store, show, onClose],
  );
  return useAction(send, done);
}
