import type { Edge, Node as FlowNode } from "@xyflow/react";
import type { Node } from "~/platform/api/types/cluster";
import type { RouteItem, Topology, Worker } from "~/vpn/topology/graph";
import { type Choice, type Line, belongs, linesOf } from "~/app/map/model/edges";
import type { Detour } from "~/app/map/model/grid";
import type { Layout } from "~/app/map/model/layout";
import type { Box } from "~/app/map/model/box";

export type MasterFlow = FlowNode<{ node: Node }, "master">;
export type WorkerFlow = FlowNode<
  { worker: Worker; colours: ReadonlyMap<string, number> },
  "worker"
>;
export type RouteFlow = FlowNode<{ item: RouteItem }, "route">;
export type LooseFlow = FlowNode<{ count: number }, "loose">;
export type HeadingFlow = FlowNode<{ title: string; text: string }, "heading">;
export type AnyFlow = MasterFlow | WorkerFlow | RouteFlow | LooseFlow | HeadingFlow;
export type LineFlow = Edge<{ line: Line; faded: boolean; via: Detour | undefined }, "line">;
export type ControlFlow = Edge<{ lost: boolean }, "control">;
export type HopFlow = Edge<{ colour: number | undefined; live: boolean; faded: boolean }, "hop">;
export type AnyEdge = LineFlow | HopFlow | ControlFlow;

export const LOOSE = "loose";

export function flowNodes(
  topology: Topology,
  layout: Layout,
  texts: { masters: string; workers: string; routes: string },
): AnyFlow[] {
  const colours = new Map(topology.routes.map((r) => [r.route.id, r.colour]));
  const nodes: AnyFlow[] = [];
  const add = <N extends AnyFlow>(
    id: string,
    type: N["type"],
    box: Box | undefined,
    data: N["data"],
  ) => {
    if (box !== undefined) {
      const { x, y, width, height } = box;
      // React Flow's dragging and selection are off, but cards still need clicks and drops.
      const style = { pointerEvents: "all" as const };
      // Without `measured`, React Flow forgets a card's handles at each update. It then misses
      // that it must measure them again if the next update comes before it has rendered.
      const measured = { width, height };
      nodes.push({ id, type, position: { x, y }, ...measured, measured, style, data } as AnyFlow);
    }
  };
  const heading = (name: "masters" | "workers" | "routes", title: string) =>
    add<HeadingFlow>(name, "heading", layout.headings[name], { title, text: texts[name] });
  heading("masters", "Masters");
  topology.masters.forEach((node) =>
    add<MasterFlow>(`master:${node.id}`, "master", layout.masters.get(node.id), { node }),
  );
  heading("workers", "Workers");
  topology.workers.forEach((worker) =>
    add<WorkerFlow>(workerId(worker.node.id), "worker", layout.workers.get(worker.node.id), {
      worker,
      colours,
    }),
  );
  heading("routes", "Routes");
  topology.routes.forEach((item) =>
    add<RouteFlow>(routeId(item.route.id), "route", layout.routes.get(item.route.id), { item }),
  );
  if (topology.workers.some((w) => w.inbounds.length > 0)) {
    add<LooseFlow>(LOOSE, "loose", layout.loose, { count: topology.loose.length });
  }
  return nodes;
}

export function flowEdges(topology: Topology, layout: Layout, choice: Choice | null): AnyEdge[] {
  const lines = linesOf(topology).map((line): LineFlow => ({
    id: `line:${line.inbound}`,
    type: "line",
    source: workerId(line.node),
    sourceHandle: line.inbound,
    target: routeId(line.route),
    focusable: false,
    data: { line, faded: !belongs(line, choice), via: layout.detours.get(line.inbound) },
  }));
  // With several columns, the lines from the master would run behind cards.
  const control = layout.columns > 1 ? [] : controlEdges(topology);
  return [...control, ...lines, ...hopEdges(topology, choice)];
}

/** One line to each later hop of a chain. Those of a selected inbound lie above the cards. */
function hopEdges(topology: Topology, choice: Choice | null): HopFlow[] {
  const workers = new Set(topology.workers.map((w) => w.node.id));
  return topology.workers
    .flatMap((w) => w.hops)
    .filter((hop) => workers.has(hop.from))
    .map(({ inbound, from, node, number }) => ({
      id: `hop:${inbound.id}:${number}`,
      type: "hop",
      source: workerId(from),
      sourceHandle: chainHandle(inbound.id),
      target: workerId(node),
      targetHandle: chainHandle(inbound.id),
      focusable: false,
      zIndex: choice?.id === inbound.id ? 1 : 0,
      data: {
        colour: topology.routes.find((r) => r.route.id === inbound.route)?.colour,
        live: inbound.status.state === "Active",
        faded:
          choice !== null &&
          ![inbound.id, inbound.route, inbound.node, ...inbound.hops].includes(choice.id),
      },
    }));
}

export function chainHandle(inbound: string): string {
  return `chain:${inbound}`;
}

function controlEdges(topology: Topology): ControlFlow[] {
  const active = topology.masters.find((m) => m.active);
  if (active === undefined) {
    return [];
  }
  return topology.workers.map(({ node }) => ({
    id: `control:${node.id}`,
    type: "control",
    source: `master:${active.id}`,
    target: workerId(node.id),
    targetHandle: "agent",
    focusable: false,
    data: { lost: node.status.state === "Lost" },
  }));
}

export function workerId(id: string): string {
  return `worker:${id}`;
}

export function routeId(id: string): string {
  return `route:${id}`;
}

/** The route id for a drop on this card: "" for no route, undefined if it is not a drop target. */
export function routeOfDrop(target: string | null): string | undefined {
  if (target === LOOSE) {
    return "";
  }
  return target?.startsWith("route:") ? target.slice("route:".length) : undefined;
}
