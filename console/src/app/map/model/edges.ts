import type { Topology } from "~/vpn/topology/graph";

export interface Line {
  inbound: string;
  node: string;
  route: string;
  colour: number;
  /** Whether users are currently sent to this inbound. */
  live: boolean;
}

/** One line for each inbound that is in a route. */
export function linesOf(topology: Topology): Line[] {
  return topology.routes.flatMap((item) =>
    item.inbounds.map((inbound) => ({
      inbound: inbound.id,
      node: inbound.node,
      route: item.route.id,
      colour: item.colour,
      live: inbound.status.state === "Active",
    })),
  );
}

/** The item selected on the map. */
export interface Choice {
  kind: "node" | "inbound" | "route";
  id: string;
}

export function parseChoice(text: string | null): Choice | null {
  const match = /^(node|inbound|route)\/([\w-]+)$/.exec(text ?? "");
  return match === null ? null : { kind: match[1] as Choice["kind"], id: match[2] ?? "" };
}

/** Whether a line belongs to the selected item. Without a selection, every line does. */
export function belongs(line: Line, choice: Choice | null): boolean {
  if (choice === null) {
    return true;
  }
  const own = { node: line.node, inbound: line.inbound, route: line.route };
  return own[choice.kind] === choice.id;
}

/** A line's width in pixels by its online users, in four steps so that it rarely changes. */
export function thickness(online: number): number {
  if (online === 0) {
    return 1.25;
  }
  return online < 25 ? 1.75 : online < 100 ? 2.5 : 3.25;
}
