import { describe, expect, it } from "vitest";
import type { Node } from "~/platform/api/types/cluster";
import { masterState } from "./nodeState";

const node = (over: Partial<Node>): Node =>
  ({ roles: ["master"], voter: true, active: false, status: { state: "Ready" }, ...over }) as Node;

describe("a master's state label", () => {
  it("never calls a witness the active master, even while it hands over", () => {
    expect(masterState(node({ roles: ["witness"], active: true }), false).word).toBe("Witness");
    expect(masterState(node({ roles: ["witness"], voter: false }), false).word).toBe(
      "Witness, not voting",
    );
    expect(masterState(node({ active: true }), false).word).toBe("Active master");
  });

  it("is unknown without quorum", () => {
    expect(masterState(node({ active: true }), true).word).toBe("Unknown");
  });
});
