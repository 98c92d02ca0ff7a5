import { useCallback } from "react";
import { call } from "~/api/client";
import { paths } from "~/api/paths";
import type { Volume } from "~/api/types/instance";
import { type Action, useAction } from "~/forms/useAction";
import { useLive } from "~/live/hooks";
import { tell } from "~/ui/toasts";

/** Attaches or detaches a volume, and shows a toast. */
export function useAttachment(
  id: string,
  verb: "attach" | "detach",
  onClose: () => void,
): Action<object | undefined> {
  const { store } = useLive();
  const send = useCallback(
    (body: object | undefined, requestId: string) =>
      call<Volume>(paths.volumeVerb(id, verb), { method: "POST", body, requestId }),
    [id, verb],
  );
  const done = useCallback(
    (next: Volume) => {
      store.put("volumes", next);
      tell(`${next.name} is ${verb}ed`);
      onClose();
    },
    [store, verb, onClose],
  );
  return useAction(send, done);
}
