import { useCallback } from "react";
import { call } from "~/api/client";
import type { Operation } from "~/api/types/work";
import { useDialog } from "~/app/useDialog";
import { useLive } from "~/live/hooks";
import { type Action, useAction } from "./useAction";

/** Starts an operation and shows its progress. `onStarted` closes a form that is not in the URL. */
export function useOperation(
  path: string,
  options: { method?: "POST" | "DELETE"; onStarted?: () => void } = {},
): Action<object | undefined> {
  const { method = "POST", onStarted } = options;
  const { store } = useLive();
  const { show } = useDialog();
  const send = useCallback(
    (body: object | undefined, requestId: string) =>
      call<Operation>(path, { method, body, requestId }),
    [path, method],
  );
  const done = useCallback(
    (operation: Operation) => {
      store.put("operations", operation);
      onStarted?.();
      show("operation", operation.id);
    },
    [store, show, onStarted],
  );
  return useAction(send, done);
}
