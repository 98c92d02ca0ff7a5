import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useCallback } from "react";
import { callUnchecked } from "~/platform/api/client";
import type { ItemOf, PathFor, QueryOf } from "~/platform/api/operations";
import type { ApiPath } from "~/platform/api/paths";
import { useItems } from "./hooks";
import type { KindName, Kinds } from "./store";

/** A list's state; `items` is undefined while it loads. */
export interface Listed<T> {
  items: readonly T[] | undefined;
  error: unknown;
  /** Refetches the list. Call it after a write. */
  again(): void;
}

/** Fetches a list that has no event stream. */
export function useList<P extends PathFor<"GET", { items: unknown[] }>>(
  path: ApiPath<P>,
  query?: QueryOf<P, "GET">,
): Listed<ItemOf<P>> {
  const queries = useQueryClient();
  const asked = useQuery({
    queryKey: ["list", path, query],
    queryFn: ({ signal }) => callUnchecked<{ items: ItemOf<P>[] }>(path, { query, signal }),
    staleTime: 0,
  });
  const again = useCallback(
    () => void queries.invalidateQueries({ queryKey: ["list", path] }),
    [queries, path],
  );
  return { items: asked.data?.items, error: asked.error, again };
}

/** Returns a streamed list in the same shape as `useList`. */
export function useStreamed<K extends KindName>(kind: K): Listed<Kinds[K]> {
  const { items, synced } = useItems(kind);
  return { items: synced ? items : undefined, error: null, again: () => {} };
}
