import { useCallback } from "react";
import { useLive } from "~/live/hooks";
import type { KindName, Kinds } from "~/live/store";
import { showToast } from "~/ui/toasts";
import { type Action, useAction } from "./useAction";

/** Creates a resource, adds it to the live store and shows a toast. */
export function useCreate<K extends KindName, I>(
  kind: K,
  send: (input: I, requestId: string) => Promise<Kinds[NoInfer<K>]>,
  onDone: (made: Kinds[K]) => void,
): Action<I> {
  const { store } = useLive();
  const done = useCallback(
    (made: Kinds[K]) => {
      store.put(kind, made);
      showToast(`${made.name} is created`);
      onDone(made);
    },
    [store, kind, onDone],
  );
  return useAction(send, done);
}
