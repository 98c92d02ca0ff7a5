import { useLive } from "~/platform/live/hooks";
import type { KindName, Kinds } from "~/platform/live/store";
import { showToast } from "~/platform/ui/toasts";
import { type Action, useAction } from "./useAction";

type Send<I, O> = (input: I, requestId: string) => Promise<O>;

/** Creates a resource of a kind that has an event stream, and adds it to the live store. */
export function useCreate<K extends KindName, I>(
  kind: K,
  send: Send<I, Kinds[NoInfer<K>]>,
  onDone: (made: Kinds[K]) => void,
): Action<I> {
  const { store } = useLive();
  return usePost(send, (made) => {
    store.put(kind, made);
    onDone(made);
  });
}

/** Creates a resource and shows a toast. */
export function usePost<I, O extends { name: string }>(
  send: Send<I, O>,
  onDone: (made: O) => void,
): Action<I> {
  return useAction(send, (made) => {
    showToast(`${made.name} is created`);
    onDone(made);
  });
}
