import { useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Masters, Node } from "~/platform/api/types/cluster";
import { useItems, useLive } from "./hooks";

/**
 * Fetches the Raft group, which has no event stream. It is refetched when the stream reconnects and
 * when nodes or events change, never on a timer.
 */
export function useMasters(): Masters | undefined {
  const { opened } = useLive();
  const { items } = useItems("nodes");
  const newest = useItems("events").items.reduce(
    (at, e) => (e.createdAt > at ? e.createdAt : at),
    "",
  );
  const nodes = useMemo(
    () => items.map((n) => `${n.id}${n.status.state}${n.roles.join()}`).join(),
    [items],
  );
  const asked = useQuery({
    queryKey: ["masters", opened, nodes, newest],
    queryFn: ({ signal }) => call(apiPath("masters"), { signal }),
    // A reseller sees no nodes, and may not ask.
    enabled: opened > 0 && items.length > 0,
    placeholderData: (before) => before,
    gcTime: 0,
    retry: false,
  });
  return asked.data;
}

/** Overlays the Raft group's state on the nodes, because a failover changes no node's row. */
export function asSeenBy(masters: Masters | undefined, nodes: readonly Node[]): readonly Node[] {
  if (masters === undefined) {
    return nodes;
  }
  return nodes.map((node) => {
    const member = masters.items.find((m) => m.node === node.id);
    const active = member?.state === "active";
    const voter = member?.voter ?? false;
    return node.active === active && node.voter === voter ? node : { ...node, active, voter };
  });
}
