import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useCallback } from "react";
import { callUnchecked } from "~/platform/api/client";
import type { AnswerOf, PathFor } from "~/platform/api/operations";
import type { ApiPath } from "~/platform/api/paths";

/** Fetches the firewall, or a path below it. */
export function useFirewall<P extends PathFor<"GET">>(path: ApiPath<P>) {
  return useQuery({
    queryKey: ["firewall", path],
    queryFn: ({ signal }) => callUnchecked<AnswerOf<P, "GET">>(path, { signal }),
    staleTime: 0,
  });
}

/** Returns a function that refetches everything on the page. */
export function useRefresh(): () => void {
  const queries = useQueryClient();
  return useCallback(() => void queries.invalidateQueries({ queryKey: ["firewall"] }), [queries]);
}
