import { describe, expect, it } from "vitest";
import { ApiProblem, unreachable } from "~/platform/api/problem";
import type { Node } from "~/platform/api/types/cluster";
import { node } from "~/test/fixtures";
import { bannerOf, otherMasters, successorOf } from "./banner";

const live = { phase: "live", staleSeconds: undefined } as const;
const lost = { phase: "lost", since: 1000, nextAt: 2000, problem: unreachable() } as const;

describe("the banner", () => {
  it("is hidden while connected and during short interruptions", () => {
    expect(bannerOf(live, undefined, 0)).toBeNull();
    expect(bannerOf({ phase: "connecting" }, undefined, 0)).toBeNull();
    expect(bannerOf(lost, undefined, 3000)).toBeNull();
  });

  it("shows when the connection was lost", () => {
    expect(bannerOf(lost, undefined, 9000)).toEqual({
      kind: "lost",
      since: 1000,
      problem: lost.problem,
    });
  });

  it("reports a lost quorum only if a master does", () => {
    expect(bannerOf(live, 30, 9000)).toEqual({ kind: "quorum", seconds: 30 });
    expect(bannerOf(lost, 30, 9000)?.kind).toBe("lost");
    const refused = { ...lost, problem: new ApiProblem(503, "unavailable", "") };
    expect(bannerOf(refused, undefined, 6000)?.kind).toBe("lost");
  });
});

it("leaves a former master for the active one, on the same network", () => {
  const at = (name: string, n: number, more: Partial<Node>) =>
    node(name, {
      publicAddress: `192.0.2.${n}`,
      links: [{ number: 0, address: `10.0.0.${n}`, priority: 0, local: null, ipv6: null }],
      ...more,
    });
  const nodes = [
    at("former", 1, { roles: ["worker"] }),
    at("standby", 2, { roles: ["master"], active: false }),
    at("active", 3, { roles: ["master"], active: true }),
  ];
  expect(successorOf(nodes, "192.0.2.1:8443")).toBe("https://192.0.2.3:8443");
  expect(successorOf(nodes, "10.0.0.1:8443")).toBe("https://10.0.0.3:8443");
  expect(successorOf(nodes, "192.0.2.2:8443")).toBeUndefined();
  expect(successorOf(nodes, "stable.example.org:8443")).toBeUndefined();
});

it("names the other masters' consoles", () => {
  const master = { roles: ["master" as const] };
  const nodes = [
    node("here", { ...master, publicAddress: "192.0.2.1" }),
    node("v6", { ...master, publicAddress: "2001:db8::1" }),
    node("down", {
      ...master,
      status: { state: "Lost", since: "", why: "", version: "", warnings: [] },
    }),
    node("worker"),
  ];
  expect(otherMasters(nodes, "192.0.2.1:8443")).toEqual([
    { name: "v6", url: "https://[2001:db8::1]:8443/" },
  ]);
});
