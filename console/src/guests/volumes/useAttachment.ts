import { useCallback } from "react";
import type { Volume } from "~/platform/api/types/instance";
import { type Action, useAction } from "~/platform/forms/useAction";
import { useLive } from "~/platform/live/hooks";
import { showToast } from "~/platform/ui/toasts";

/** Attaches or detaches a volume, and shows a toast. */
export function useAttachment<I>(
  send: (input: I, requestId: string) => Promise<Volume>,
  verb: "attach" | "detach",
  onClose: () => void,
): Action<I> {
  const { store } = useLive();
  const done = useCallback(
    (next: Volume) => {
      store.put("volumes", next);
      showToast(`${next.name} is ${verb}ed`);
      onClose();
    },
    [store, verb, onClose],
  );
  return useAction(send, done);
}
