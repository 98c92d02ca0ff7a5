import type { Event } from "~/platform/api/types/work";

/**
 * Events about a state that `concernsOf` reads from the resource itself, or that leave nothing
 * to repair. Every other reason, also a new one, counts until it is read.
 */
const ENDS_WITH_ITS_CAUSE: ReadonlySet<string> = new Set([
  "clock_offset",
  "cluster_state",
  "cluster_warning",
  "core_overloaded",
  "core_restarted",
  "degraded",
  "disk_full",
  "disk_low",
  "dns_name",
  "inbound_failed",
  "inbound_unreachable",
  "instance_exited",
  "instance_failed",
  "instance_moved",
  "instance_blocked",
  "instance_replaced",
  "link_down",
  "master_swap",
  "node_lost",
  "node_slow",
  "split_list_failed",
  "usage_gap",
  "virtual_ip",
  "volume_blocked",
  "volume_degraded",
  "volume_failed",
]);

/** An event, and how often the same was said. */
export type CountedEvent = Event & { times?: number };

/** The newest unread warning or alarm of each reason that no lasting state shows. */
export function unreadOf(newestFirst: readonly Event[], seen: string): CountedEvent[] {
  const unread = newestFirst.filter(
    (e) => e.createdAt > seen && e.severity !== "notice" && !ENDS_WITH_ITS_CAUSE.has(e.reason),
  );
  return fold(unread, (e) => `${e.severity} ${e.reason}`);
}

/** Keeps the newest of the events that say the same. */
export function withoutRepeats(newestFirst: readonly Event[]): CountedEvent[] {
  return fold(newestFirst, (e) => `${e.subject} ${e.text}`);
}

function fold(events: readonly Event[], keyOf: (event: Event) => string): CountedEvent[] {
  const folded = new Map<string, Event & { times: number }>();
  for (const event of events) {
    const newest = folded.get(keyOf(event)) ?? { ...event, times: 0 };
    folded.set(keyOf(event), { ...newest, times: newest.times + 1 });
  }
  return [...folded.values()];
}
