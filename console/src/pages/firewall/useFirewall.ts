import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useCallback } from "react";
import { call } from "~/api/client";
import { paths } from "~/api/paths";

/** Fetches the firewall, or a path below it. */
export function useFirewall<T>(below = "") {
  return useQuery({
    queryKey: ["firewall", below],
    queryFn: ({ signal }) => call<T>(paths.firewall + below, { signal }),
    staleTime: 0,
  });
}

/** Returns a function that refetches everything on the page. */
export function useRefresh(): () => void {
  const queries = useQueryClient();
  return useCallback(() => void queries.invalidateQueries({ queryKey: ["firewall"] }), [queries]);
}
