import type { Node } from "~/platform/api/types/cluster";
import type { Inbound, Route } from "~/platform/api/types/vpn";
import { type Hop, hopsOf } from "./hops";

/** A worker and its inbounds: one card on the map. */
export interface Worker {
  node: Node;
  inbounds: readonly Inbound[];
  hops: readonly Hop[];
}

export interface RouteItem {
  route: Route;
  /** The index among the eight route colours, assigned by age so that colours stay stable. */
  colour: number;
  inbounds: readonly Inbound[];
  live: number;
}

export interface Topology {
  masters: readonly Node[];
  workers: readonly Worker[];
  routes: readonly RouteItem[];
  /** Inbounds that are in no route, so no user is sent to them. */
  loose: readonly Inbound[];
}

export const COLOURS = 8;

/** Builds the map's model from the live lists. */
export function topologyOf(
  nodes: readonly Node[],
  inbounds: readonly Inbound[],
  routes: readonly Route[],
): Topology {
  const byNode = groupBy(inbounds, (i) => i.node);
  const hops = groupBy(inbounds.flatMap(hopsOf), (hop) => hop.node);
  const byRoute = groupBy(inbounds, (i) => i.route);
  const known = new Set(routes.map((r) => r.id));
  return {
    masters: nodes.filter((n) => n.roles.includes("master") || n.roles.includes("witness")),
    workers: nodes
      .filter((n) => n.roles.includes("worker"))
      .map((node) => ({
        node,
        inbounds: byNode.get(node.id) ?? [],
        hops: hops.get(node.id) ?? [],
      })),
    routes: routes.map((route) => routeItem(route, colourOf(routes, route), byRoute)),
    loose: inbounds.filter((i) => i.route === "" || !known.has(i.route)),
  };
}

function routeItem(
  route: Route,
  colour: number,
  byRoute: ReadonlyMap<string, readonly Inbound[]>,
): RouteItem {
  const inbounds = byRoute.get(route.id) ?? [];
  return {
    route,
    colour,
    inbounds,
    live: inbounds.filter((i) => i.status.state === "Active").length,
  };
}

function colourOf(routes: readonly Route[], route: Route): number {
  const older = routes.filter(
    (r) => r.createdAt < route.createdAt || (r.createdAt === route.createdAt && r.id < route.id),
  );
  return older.length % COLOURS;
}

function groupBy<T>(items: readonly T[], key: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const group = groups.get(key(item));
    if (group === undefined) {
      groups.set(key(item), [item]);
    } else {
      group.push(item);
    }
  }
  return groups;
}
