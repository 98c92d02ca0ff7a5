import type { Node } from "~/platform/api/types/cluster";
import type { Inbound } from "~/platform/api/types/vpn";
import type { Choice } from "~/platform/ui/Select";

/** A port for a new inbound on that node: 443 while it is free there, then 8446 and up. */
export function freePort(inbounds: readonly Inbound[], node: string): number {
  const taken = new Set(inbounds.filter((i) => i.node === node).map((i) => i.port));
  if (!taken.has(443)) {
    return 443;
  }
  let port = 8446;
  while (taken.has(port)) {
    port += 1;
  }
  return port;
}

/** Why the node cannot host an inbound; undefined if it can. */
export function nodeReason(node: Node): string | undefined {
  if (!node.roles.includes("worker")) {
    return "A master only: it carries no traffic";
  }
  if (!node.purposes.includes("vpn")) {
    return "Its purposes do not include the VPN";
  }
  return node.status.state === "Ready" ? undefined : `It is ${node.status.state.toLowerCase()}`;
}

/** A node as a select option, which is disabled if the node cannot host an inbound. */
export function nodeChoice(node: Node): Choice<string> {
  return { value: node.id, label: node.name, hint: node.zone, reason: nodeReason(node) };
}
