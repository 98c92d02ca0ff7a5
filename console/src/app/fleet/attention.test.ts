import { describe, expect, it } from "vitest";
import type { HealthCondition } from "~/platform/api/schema";
import type { Operation } from "~/platform/api/types/work";
import { joinRequest, joinString, linkedCluster, node } from "~/test/fixtures";
import { concernsOf, groupsOf } from "./attention";

const now = Date.parse("2026-05-04T12:00:00Z");
const none = { clusters: [], nodes: [], operations: [], strings: [] };

function condition(
  subject: string,
  impact: HealthCondition["impact"],
  planned = false,
): HealthCondition {
  const texts = { message: `${subject} is down.`, cause: "Why.", remedy: "How." };
  return { type: "down", impact, subject, name: "", since: "", planned, ...texts };
}

function own(...conditions: HealthCondition[]) {
  return { ...none, clusters: [{ ...linkedCluster("own", "Degraded"), self: true, conditions }] };
}

function operation(id: string, state: Operation["status"]["state"], createdAt: string): Operation {
  return {
    id,
    name: id,
    generation: 1,
    labels: {},
    cancelled: false,
    revision: 1,
    createdAt,
    type: "node-connect",
    subject: "root@192.0.2.88",
    parameters: { name: "mad-1" },
    actor: "admin",
    attempt: 1,
    status: { state, attempt: 1, stages: [], log: [], result: "nginx is there" },
  };
}

describe("what needs attention", () => {
  it("is empty for a healthy cluster", () => {
    const voters = ["a", "b", "c"].map((n) => node(n, { voter: true }));
    expect(concernsOf({ ...own(), nodes: voters }, now)).toEqual([]);
  });

  it("shows each condition with its cause and its remedy, and leads to its subject", () => {
    const [found] = concernsOf(own(condition("exit/e", "fault")), now);
    expect(found).toMatchObject({
      tone: "bad",
      title: "exit/e is down.",
      text: "Why. How.",
      to: "/clusters/self/routes/exits/e",
    });
  });

  it("names a linked cluster that is unreachable, and no healthy or archived one", () => {
    const clusters = [
      linkedCluster("borealis", "Active"),
      linkedCluster("oslo", "Degraded", "2026-05-04T11:00:00Z"),
      linkedCluster("testbed", "Archived"),
    ];
    const found = concernsOf({ ...none, clusters }, now);
    expect(found.map((c) => c.title)).toEqual(["Cluster oslo is unreachable"]);
  });

  it("folds three or more problems of one kind into one row", () => {
    const rows = (count: number) => {
      const all = Array.from({ length: count }, (_, i) => condition(`inbound/${i}`, "fault"));
      return groupsOf(concernsOf(own(...all), now)).map((group) => group.title);
    };
    expect(rows(2)).toEqual(["inbound/0 is down.", "inbound/1 is down."]);
    expect(rows(150)).toEqual(["150 problems with inbounds"]);
  });

  it("puts the worst first, and does not take planned work for a problem", () => {
    const all = own(
      condition("node/a", "fault", true),
      condition("node/b", "warning"),
      condition("route/r", "fault"),
    );
    expect(concernsOf(all, now).map((c) => c.tone)).toEqual(["bad", "warn", "busy"]);
  });

  it("forgets a failed operation after a day, or when it was tried again", () => {
    const failed = operation("1", "Failed", "2026-05-04T11:00:00Z");
    const titles = (operations: Operation[]) =>
      concernsOf({ ...none, operations }, now).map((c) => c.title);
    expect(titles([failed])).toEqual(["Connect mad-1: failed"]);
    expect(titles([failed, operation("2", "Succeeded", "2026-05-04T11:30:00Z")])).toEqual([]);
    expect(titles([operation("3", "Failed", "2026-05-01T11:00:00Z")])).toEqual([]);
  });

  it("lists a machine that waits for approval until it is decided", () => {
    const asked = (decision: "waiting" | "approved" | "rejected") =>
      concernsOf(
        { ...none, strings: [joinString("j", { requests: [joinRequest("par-9", { decision })] })] },
        now,
      );
    expect(asked("waiting")).toEqual([
      {
        id: "par-9",
        kind: "join",
        tone: "warn",
        title: "par-9 asks to join",
        text: "As worker, from 192.0.2.9. Approve or reject it.",
        to: "/settings/join-strings",
      },
    ]);
    expect([...asked("approved"), ...asked("rejected")]).toEqual([]);
  });

  it("warns about a cluster with a single master", () => {
    const [only] = concernsOf({ ...none, nodes: [node("m", { voter: true })] }, now);
    expect(only?.title).toBe("There is one master");
  });
});
