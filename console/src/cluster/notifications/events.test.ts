import { expect, it } from "vitest";
import type { Event, Severity } from "~/platform/api/types/work";
import { unreadOf } from "./events";

function event(createdAt: string, severity: Severity, reason: string): Event {
  const meta = { id: createdAt, name: "", generation: 1, labels: {}, revision: 1 };
  return { ...meta, createdAt, severity, reason, subject: "", text: "" };
}

it("counts an incident once for each reason until it is read, and no notice or state", () => {
  const events = [
    event("6", "notice", "cluster_scaled"),
    event("5", "alarm", "node_lost"),
    event("4", "alarm", "usage_implausible"),
    event("3", "alarm", "usage_implausible"),
    event("2", "warning", "a_future_reason"),
  ];
  expect(unreadOf(events, "1").map((e) => [e.id, e.times])).toEqual([
    ["4", 2],
    ["2", 1],
  ]);
  expect(unreadOf(events, "4")).toEqual([]);
});
