import type { ApiProblem } from "~/platform/api/problem";
import type { Node } from "~/platform/api/types/cluster";
import type { StreamState } from "~/platform/live/stream";

export type Banner =
  | { kind: "lost"; since: number; problem: ApiProblem }
  | { kind: "quorum"; seconds: number };

/** Shorter interruptions show no banner. */
export const GRACE_MILLIS = 2500;

/** Reports a lost quorum only if a master says so; a lost connection does not imply one. */
export function bannerOf(
  state: StreamState,
  staleSeconds: number | undefined,
  now: number,
): Banner | null {
  if (state.phase === "lost" && now - state.since >= GRACE_MILLIS) {
    return { kind: "lost", since: state.since, problem: state.problem };
  }
  return staleSeconds === undefined ? null : { kind: "quorum", seconds: staleSeconds };
}

/** The console URLs of the other masters, for when this one is unreachable. */
export function otherMasters(
  nodes: readonly Node[],
  here: string,
): { name: string; url: string }[] {
  return nodes
    .filter((n) => isReadyMaster(n) && hostsOf(n)[0] !== here)
    .map((n) => ({ name: n.name, url: `https://${hostsOf(n)[0]}/` }));
}

/**
 * The origin to navigate to once the node at this host is no longer a master. It is on the same
 * network as this host: the public one, or that of a network link. Undefined at a stable address.
 */
export function successorOf(nodes: readonly Node[], here: string): string | undefined {
  const serving = nodes.filter((n) => hostsOf(n).includes(here));
  const masters = nodes.filter(isReadyMaster);
  const next = masters.find((n) => n.active) ?? masters[0];
  if (
    serving[0] === undefined ||
    next === undefined ||
    serving.some((n) => n.roles.includes("master"))
  ) {
    return undefined;
  }
  const hosts = hostsOf(next);
  return `https://${hosts[hostsOf(serving[0]).indexOf(here)] ?? hosts[0]}`;
}

function isReadyMaster(node: Node): boolean {
  return node.roles.includes("master") && node.status.state === "Ready";
}

function hostsOf(node: Node): string[] {
  return [node.publicAddress, ...node.links.map((link) => link.address)].map(
    (address) => `${address.includes(":") ? `[${address}]` : address}:${node.ports.https}`,
  );
}
