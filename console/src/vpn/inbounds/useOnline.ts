import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useCallback, useSyncExternalStore } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Inbound } from "~/platform/api/types/vpn";
import { useLive } from "~/platform/live/hooks";

/** The users online on the inbounds of one route. Only a master knows who is on several of them. */
export function useOnline(inbounds: readonly Inbound[]): number {
  const sum = useSumOnline(inbounds);
  const route = inbounds[0]?.route ?? "";
  const mayOverlap = sum > 1 && inbounds.length > 1 && route !== "";
  const { data } = useQuery({
    queryKey: ["route-online", route, sum],
    queryFn: ({ signal }) => call(apiPath("routes/{route}", route), { signal }),
    enabled: mayOverlap,
    placeholderData: keepPreviousData,
    gcTime: 0,
  });
  return mayOverlap && data ? Math.min(sum, data.online) : sum;
}

/** Rerenders only when the number changes. */
function useSumOnline(inbounds: readonly Inbound[]): number {
  const { store } = useLive();
  const subscribe = useCallback((f: () => void) => store.subscribe("metrics", f), [store]);
  return useSyncExternalStore(subscribe, () =>
    inbounds.reduce((sum, inbound) => {
      const samples = store.history(inbound.node)?.latest.inbounds;
      const sample = samples?.find((i) => i.id === inbound.id);
      return sum + (sample?.online ?? inbound.online);
    }, 0),
  );
}

/** Users on one inbound right now. */
export function useOnlineOf(inbound: Inbound): number {
  const { store } = useLive();
  const topic = `metrics:${inbound.node}`;
  const subscribe = useCallback((f: () => void) => store.subscribe(topic, f), [store, topic]);
  return useSyncExternalStore(subscribe, () => {
    const samples = store.history(inbound.node)?.latest.inbounds;
    return samples?.find((i) => i.id === inbound.id)?.online ?? inbound.online;
  });
}
