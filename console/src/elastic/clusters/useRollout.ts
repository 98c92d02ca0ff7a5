import { useCallback } from "react";
import { sender } from "~/platform/api/client";
import { clusterPath } from "~/platform/api/paths";
import type { Cluster } from "~/platform/api/types/cluster";
import type { Operation } from "~/platform/api/types/work";
import { useDialog } from "~/platform/navigation/useDialog";
import { useLive } from "~/platform/live/hooks";
import { useAction } from "~/platform/forms/useAction";

/** Updates an elastic cluster and shows the rollout's progress if the change starts one. */
export function useRollout(cluster: string, onClose: () => void) {
  return useAction(sender("PATCH", clusterPath(cluster)), useShowRollout(onClose));
}

/** Returns a function that shows the rollout that a write has started, or else closes the form. */
export function useShowRollout(onClose: () => void) {
  const { store } = useLive();
  const { show } = useDialog();
  return useCallback(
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
}
