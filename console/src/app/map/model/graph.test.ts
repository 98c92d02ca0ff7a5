import { describe, expect, it } from "vitest";
import { inbound, node, route } from "~/test/fixtures";
import { belongs, linesOf, parseChoice, thickness } from "./edges";
import { topologyOf } from "~/vpn/topology/graph";

const nodes = [
  node("m", { roles: ["master"] }),
  node("both", { roles: ["master", "worker"] }),
  node("w"),
];
const inbounds = [
  inbound("a", "both", "r1", { online: 4 }),
  inbound("b", "w", "r1", {
    status: { state: "Unavailable", why: "", observedGeneration: 1 },
    online: 1,
  }),
  inbound("c", "w"),
  inbound("d", "w", "removed"),
];
const topology = topologyOf(nodes, inbounds, [
  route("r2", "2026-02-01"),
  route("r1", "2026-01-01"),
]);

describe("the topology", () => {
  it("lists a node with both roles among masters and workers", () => {
    expect(topology.masters.map((n) => n.name)).toEqual(["m", "both"]);
    expect(topology.workers.map((w) => w.node.name)).toEqual(["both", "w"]);
  });

  it("counts a route's total and live inbounds", () => {
    const [, r1] = topology.routes;
    expect([r1?.inbounds.length, r1?.live]).toEqual([2, 1]);
  });

  it("finds inbounds without a route or with a deleted one", () => {
    expect(topology.loose.map((i) => i.id)).toEqual(["c", "d"]);
  });

  it("colours routes by age, so that colours stay stable", () => {
    const more = topologyOf(nodes, inbounds, [
      route("a-new", "2026-03-01"),
      route("r2", "2026-02-01"),
      route("r1", "2026-01-01"),
    ]);
    const colour = (t: typeof more, id: string) => t.routes.find((r) => r.route.id === id)?.colour;
    expect(colour(more, "r1")).toBe(colour(topology, "r1"));
    expect(colour(more, "a-new")).toBe(2);
  });
});

describe("the lines", () => {
  it("connect each routed inbound to its route and show whether it is live", () => {
    expect(linesOf(topology).map((l) => [l.inbound, l.route, l.live])).toEqual([
      ["a", "r1", true],
      ["b", "r1", false],
    ]);
  });

  it("are highlighted for the selected item", () => {
    const [line] = linesOf(topology);
    const on = (kind: "node" | "inbound" | "route", id: string) =>
      line !== undefined && belongs(line, { kind, id });
    expect([on("node", "both"), on("node", "w"), on("inbound", "a"), on("route", "r2")]).toEqual([
      true,
      false,
      true,
      false,
    ]);
  });

  it("get thicker in steps", () => {
    expect([0, 1, 24, 25, 100, 5000].map(thickness)).toEqual([1.25, 1.75, 1.75, 2.5, 3.25, 3.25]);
  });
});

it("parses only valid selections from the URL", () => {
  expect(parseChoice("inbound/0198-a")).toEqual({ kind: "inbound", id: "0198-a" });
  expect([
    parseChoice(null),
    parseChoice("node/"),
    parseChoice("x/1"),
    parseChoice("node/<b>"),
  ]).toEqual([null, null, null, null]);
});
