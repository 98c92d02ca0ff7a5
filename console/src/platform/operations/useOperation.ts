import { useCallback } from "react";
import type { Operation } from "~/platform/api/types/work";
import { useDialog } from "~/platform/navigation/useDialog";
import { useLive } from "~/platform/live/hooks";
import { type Action, useAction } from "~/platform/forms/useAction";

/** Starts an operation and shows its progress. `onStarted` closes a form that is not in the URL. */
export function useOperation<I>(
  send: (input: I, requestId: string) => Promise<Operation>,
  onStarted?: (operation: Operation) => void,
): Action<I> {
  const { store } = useLive();
  const { show } = useDialog();
  const done = useCallback(
    (operation: Operation) => {
      store.put("operations", operation);
      onStarted?.(operation);
      show("operation", operation.id);
    },
    [store, show, onStarted],
  );
  return useAction(send, done);
}
