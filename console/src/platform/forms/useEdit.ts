import { useRef, useState } from "react";
import { callUnchecked } from "~/platform/api/client";
import type { BodyOf, Path, PathFor, QueryOf } from "~/platform/api/operations";
import type { ApiPath } from "~/platform/api/paths";
import type { Meta } from "~/platform/api/types/shared";
import type { Operation } from "~/platform/api/types/work";
import { useLive } from "~/platform/live/hooks";
import type { KindName, Kinds } from "~/platform/live/store";
import { showToast } from "~/platform/ui/toasts";
import { type Action, useAction } from "./useAction";

export interface Edit<P extends Path> extends Action<BodyOf<P, "PATCH">> {
  /** Like `run`, with a query. */
  save(patch: BodyOf<P, "PATCH">, query: QueryOf<P, "PATCH">): void;
}

const isOperation = (answer: object): answer is Operation => "attempt" in answer;

/** Edits a resource of a kind that has an event stream, and updates the live store. */
export function useEdit<K extends KindName, P extends PathFor<"PATCH", Kinds[K] | Operation>>(
  kind: K,
  resource: Kinds[K] & Meta,
  path: ApiPath<P>,
  onClose: () => void,
): Edit<P> {
  const { store } = useLive();
  return usePatch(resource, path, onClose, (next) =>
    isOperation(next) ? store.put("operations", next) : store.put(kind, next as Kinds[K]),
  );
}

/**
 * Patches a resource with `If-Match` set to the revision at which the form was opened. An unchanged
 * form just closes.
 */
export function usePatch<P extends PathFor<"PATCH">>(
  resource: Meta,
  path: ApiPath<P>,
  onClose: () => void,
  onAnswer?: (next: Meta) => void,
): Edit<P> {
  const [revision] = useState(resource.revision);
  const last = useRef<{ body?: unknown; query?: unknown }>({});
  const action = useAction(
    (options: { ifMatch?: number }, requestId) =>
      callUnchecked<Meta>(path, { ...last.current, ...options, method: "PATCH", requestId }),
    (next) => {
      onAnswer?.(next);
      showToast(isOperation(next) ? "The change is being rolled out" : `${next.name} is changed`);
      onClose();
    },
  );

  async function save(body: unknown, query?: unknown) {
    last.current = { body, query };
    if (Object.keys(body ?? {}).length > 0) {
      return action.run({ ifMatch: revision });
    }
    onClose();
    return true;
  }

  return { ...action, run: save, save, overwrite: () => void action.run({}) };
}
