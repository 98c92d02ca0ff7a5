import { expect, it } from "vitest";
import type { Event, Severity } from "~/platform/api/types/work";
import { unreadOf } from "./events";

function event(
  createdAt: string,
  severity: Severity,
  reason: string,
  more: Partial<Event> = {},
): Event {
  const meta = { id: createdAt, name: "", generation: 1, labels: {}, revision: 1 };
  return { ...meta, createdAt, severity, reason, subject: "", text: "", ...more };
}

it("counts an incident once for each reason until it is read, and no notice or state", () => {
  const lost = [{ type: "node_lost", subject: "" }];
  const events = [
    event("6", "notice", "exit_down_cleared", { resolves: "exit_down" }),
    event("5", "alarm", "node_lost"),
    event("4.5", "alarm", "exit_down"),
    event("4", "alarm", "usage_implausible"),
    event("3", "alarm", "usage_implausible"),
    event("2", "warning", "a_future_reason"),
  ];
  expect(unreadOf(events, "1", lost).map((e) => [e.id, e.times])).toEqual([
    ["4", 2],
    ["2", 1],
  ]);
  expect(unreadOf(events, "4", lost)).toEqual([]);
});

it("keeps the failures of different subjects apart", () => {
  const events = ["a", "b"].map((id) =>
    event(id, "warning", "operation_ended", { subject: `operation/${id}` }),
  );
  expect(unreadOf(events, "", []).map((e) => e.times)).toEqual([1, 1]);
});
