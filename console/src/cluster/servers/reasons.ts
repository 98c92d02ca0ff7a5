import type { Node } from "~/platform/api/types/cluster";

/** Why draining or resuming is not offered; undefined when it is. */
export function drainReason(node: Node): string | undefined {
  if (!node.roles.includes("worker")) {
    return `${node.name} is no worker: it carries no users.`;
  }
  return node.status.state === "Joining" ? `${node.name} is still joining.` : undefined;
}

export function makeMasterReason(node: Node): string | undefined {
  if (node.roles.includes("witness")) {
    return `${node.name} is a witness: it only votes.`;
  }
  if (node.active) {
    return `${node.name} is the active master already.`;
  }
  if (node.status.state !== "Ready") {
    return `${node.name} does not answer now.`;
  }
  return node.voter || !node.roles.includes("master")
    ? undefined
    : `${node.name} does not vote yet: it is still catching up.`;
}

/** Why a node cannot be promoted to master or demoted to worker. */
export function roleReason(node: Node): string | undefined {
  if (node.roles.includes("witness")) {
    return `${node.name} is a witness: it only votes.`;
  }
  return node.roles.includes("master") || node.status.state === "Ready"
    ? undefined
    : `${node.name} does not answer now.`;
}
