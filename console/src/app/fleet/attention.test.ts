import { describe, expect, it } from "vitest";
import type { Operation } from "~/platform/api/types/work";
import { inbound, joinRequest, joinString, linkedCluster, node, route } from "~/test/fixtures";
import { concernsOf, groupsOf } from "./attention";

const now = Date.parse("2026-05-04T12:00:00Z");
const none = {
  clusters: [],
  nodes: [],
  inbounds: [],
  routes: [],
  splitLists: [],
  instances: [],
  volumes: [],
  events: [],
  operations: [],
  strings: [],
};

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
    const well = { ...route("r"), status: { inbounds: 1, live: 1 } };
    expect(concernsOf({ ...none, nodes: voters, routes: [well] }, now)).toEqual([]);
  });

  it("names a lost server once, not its inbounds too", () => {
    const gone = node("w", {
      status: { state: "Lost", since: "", why: "No word.", version: "", warnings: [] },
    });
    const its = inbound("i", "w", "", {
      status: { state: "Unavailable", why: "", observedGeneration: 1 },
    });
    const found = concernsOf({ ...none, nodes: [gone], inbounds: [its] }, now);
    expect(found.map((c) => [c.tone, c.title])).toEqual([["bad", "w is lost"]]);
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
    const status = { state: "Failed" as const, why: "", observedGeneration: 1 };
    const rows = (count: number) => {
      const inbounds = Array.from({ length: count }, (_, i) =>
        inbound(`i${i}`, "w", "", { status }),
      );
      return groupsOf(concernsOf({ ...none, inbounds }, now)).map((group) => group.title);
    };
    expect(rows(2)).toEqual(["i0 is failing", "i1 is failing"]);
    expect(rows(150)).toEqual(["150 inbounds do not serve"]);
  });

  it("puts the worst first", () => {
    const warned = node("w", {
      status: { state: "Ready", since: "", warnings: ["Clock."], why: "", version: "" },
    });
    const dead = { ...route("r"), status: { inbounds: 2, live: 0 } };
    const found = concernsOf({ ...none, nodes: [warned], routes: [dead] }, now);
    expect(found.map((c) => c.tone)).toEqual(["bad", "warn"]);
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
