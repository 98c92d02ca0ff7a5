import { describe, expect, it } from "vitest";
import { joinRequest, joinString, node } from "~/test/fixtures";
import { approvalOf, askedWith, joinedWith, outcomeOf, titleOf, waiting } from "./joining";

const now = Date.parse("2026-05-04T12:00:00Z");

describe("a join request", () => {
  it("is listed across join strings, undecided first, then oldest first", () => {
    const strings = [
      joinString("a", {
        requests: [
          joinRequest("done", { decision: "approved", expiresAt: "2026-05-04T12:10:00Z" }),
          joinRequest("late", { expiresAt: "2026-05-04T12:50:00Z" }),
        ],
      }),
      joinString("b", { requests: [joinRequest("early", { expiresAt: "2026-05-04T12:20:00Z" })] }),
    ];
    const asked = askedWith(strings, now);
    expect(asked.map((a) => [a.string.id, a.request.id])).toEqual([
      ["b", "early"],
      ["a", "late"],
      ["a", "done"],
    ]);
    expect(waiting(asked)).toBe(2);
  });

  it("is left out once it has expired", () => {
    const over = joinRequest("old", { expiresAt: "2026-05-04T12:00:00Z" });
    expect(askedWith([joinString("a", { requests: [over] })], now)).toEqual([]);
  });

  it("is titled by its address if it has no name", () => {
    expect(titleOf(joinRequest(""))).toBe("Machine at 192.0.2.9");
    expect(titleOf(joinRequest("par-9"))).toBe("par-9");
  });

  it("has an outcome text only once it is decided", () => {
    expect(outcomeOf(joinRequest("x"))).toBeUndefined();
    const by = { decidedBy: "anna" };
    expect(outcomeOf(joinRequest("x", { ...by, decision: "approved" }))).toMatch(
      /^Approved by anna\..*asks the next time/,
    );
    expect(outcomeOf(joinRequest("x", { ...by, decision: "rejected" }))).toMatch(
      /^Rejected by anna\..*asks again.*Revoke/,
    );
  });
});

describe("a join string", () => {
  it("says whether approval is needed and how many wait for it", () => {
    const some = (...names: string[]) =>
      joinString("a", { requests: names.map((name) => joinRequest(name)) });
    expect(approvalOf(joinString("a", {}, false), now)).toBe("Not needed");
    expect(approvalOf(some(), now)).toBe("Needed");
    expect(approvalOf(some("x"), now)).toBe("1 machine waits");
    expect(approvalOf(some("x", "y"), now)).toBe("2 machines wait");
  });

  it("lists its nodes in joining order, without removed ones", () => {
    const string = joinString("a", { usedBy: ["c", "gone", "b"] });
    const nodes = [node("a"), node("b"), node("c")];
    expect(joinedWith(string, nodes).map((n) => n.id)).toEqual(["c", "b"]);
  });
});
