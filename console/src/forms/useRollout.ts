import { useCallback } from "react";
import { sender } from "~/api/client";
import { clusterPath } from "~/api/paths";
import type { Cluster } from "~/api/types/cluster";
import type { Operation } from "~/api/types/work";
import { useDialog } from "~/app/useDialog";
import { useLive } from "~/live/hooks";
import { useAction } from "./useAction";

/** Updates an elastic cluster and shows the rollout's progress if the change starts one. */
export function useRollout(cluster: string, onClose: () => void) {
  const { store } = useLive();
  const { show } = useDialog();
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
  return useAction(sender("PATCH", clusterPath(cluster)), done);
}
