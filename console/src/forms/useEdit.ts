import { useCallback, useRef } from "react";
import { callUnchecked } from "~/api/client";
import type { BodyOf, Exact, PathFor, QueryOf } from "~/api/operations";
import type { ApiPath } from "~/api/paths";
import type { Meta } from "~/api/types/shared";
import type { Operation } from "~/api/types/work";
import { useLive } from "~/live/hooks";
import type { KindName, Kinds } from "~/live/store";
import { showToast } from "~/ui/toasts";
import { type Action, useAction } from "./useAction";

export interface Edit<B = unknown, Q = unknown> {
  action: Action<B>;
  save<T extends B>(patch: Exact<T, B>, query?: Q): void;
  /** Writes the same fields onto the newest revision. */
  overwrite(): void;
}

const isOperation = (answer: object): answer is Operation => "attempt" in answer;

/**
 * Patches a resource with `If-Match` set to the revision at which the form was opened. An unchanged
 * form just closes.
 */
export function useEdit<K extends KindName, P extends PathFor<"PATCH", Kinds[K] | Operation>>(
  kind: K,
  resource: Kinds[K] & Meta,
  path: ApiPath<P>,
  onClose: () => void,
): Edit<BodyOf<P, "PATCH">, QueryOf<P, "PATCH">> {
  const { store } = useLive();
  const base = useRef(resource.revision);
  const last = useRef<unknown>({});
  const query = useRef<unknown>(undefined);
  const send = useCallback(
    (body: unknown, requestId: string) =>
      callUnchecked<Kinds[K] | Operation>(path, {
        method: "PATCH",
        query: query.current,
        body,
        requestId,
        ifMatch: base.current,
      }),
    [path],
  );
  const done = useCallback(
    (next: Kinds[K] | Operation) => {
      if (isOperation(next)) {
        store.put("operations", next);
        showToast("The change is being rolled out");
      } else {
        store.put(kind, next);
        showToast(`${next.name} is changed`);
      }
      onClose();
    },
    [store, kind, onClose],
  );
  const action = useAction(send, done);
  const { run } = action;
  return {
    action,
    save: useCallback(
      (patch: unknown, more?: unknown) => {
        last.current = patch;
        query.current = more;
        if (Object.keys(patch ?? {}).length === 0) {
          onClose();
        } else {
          void run(patch);
        }
      },
      [run, onClose],
    ),
    overwrite: useCallback(() => {
      base.current = store.list(kind).items.get(resource.id)?.value.revision ?? base.current;
      void run(last.current);
    }, [store, kind, resource.id, run]),
  };
}
