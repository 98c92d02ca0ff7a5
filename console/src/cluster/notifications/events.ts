import type { HealthCondition } from "~/platform/api/schema";
import type { Event } from "~/platform/api/types/work";

/** Warnings that are over, or else become a condition. Every other reason counts. */
const HARMLESS: ReadonlySet<string> = new Set([
  "core_overloaded",
  "core_restarted",
  "instance_exited",
  "instance_failed",
  "instance_moved",
  "master_swap",
  "usage_gap",
]);

/** An event, and how often the same was said. */
export type CountedEvent = Event & { times?: number };

/**
 * The newest unread warning or alarm of each reason and subject. One that announces a condition is
 * left out: the condition counts while it lasts.
 */
export function unreadOf(
  newestFirst: readonly Event[],
  seen: string,
  conditions: readonly Pick<HealthCondition, "type" | "subject">[],
): CountedEvent[] {
  const ofConditions = new Set([
    ...conditions.map(({ type, subject }) => `${type} ${subject}`),
    ...newestFirst.flatMap((e) => (e.resolves ? `${e.resolves} ${e.subject}` : [])),
  ]);
  const keyOf = (e: Event) => `${e.reason} ${e.subject}`;
  const unread = newestFirst.filter(
    (e) =>
      e.createdAt > seen &&
      e.severity !== "notice" &&
      !HARMLESS.has(e.reason) &&
      !ofConditions.has(keyOf(e)),
  );
  return fold(unread, keyOf);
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
