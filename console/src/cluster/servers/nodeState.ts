import type { Node } from "~/platform/api/types/cluster";
import type { Tone } from "~/platform/ui/tone";

const UNKNOWN = { word: "Unknown", tone: "idle" } as const;

/** A node's most important state as one word, and its colour. */
export function nodeState(node: Node, stale: boolean): { word: string; tone: Tone } {
  if (stale) {
    return UNKNOWN;
  }
  if (node.status.state !== "Ready") {
    return { word: node.status.state, tone: node.status.state === "Lost" ? "bad" : "busy" };
  }
  if (node.degraded !== undefined) {
    return { word: "Degraded", tone: "bad" };
  }
  if (node.availability !== "active") {
    return { word: node.availability, tone: "warn" };
  }
  if (node.slow !== undefined) {
    return { word: "Slow", tone: "warn" };
  }
  if (node.needsReboot !== undefined) {
    return { word: "Ready, needs a reboot", tone: "warn" };
  }
  return (node.status.warnings?.length ?? 0) > 0
    ? { word: "Ready, with a warning", tone: "warn" }
    : { word: "Ready", tone: "ok" };
}

export function masterState(node: Node, stale: boolean): { word: string; tone: Tone } {
  if (stale) {
    return UNKNOWN;
  }
  const state = masterRole(node);
  return node.slow === undefined ? state : { word: `${state.word}, slow`, tone: "warn" };
}

function masterRole(node: Node): { word: string; tone: Tone } {
  if (node.status.state !== "Ready") {
    return { word: node.status.state, tone: node.status.state === "Lost" ? "bad" : "busy" };
  }
  if (node.roles.includes("witness")) {
    return node.voter
      ? { word: "Witness", tone: "idle" }
      : { word: "Witness, not voting", tone: "busy" };
  }
  if (node.roles.includes("observer")) {
    return { word: "Observer", tone: "idle" };
  }
  if (node.active) {
    return { word: "Active master", tone: "ok" };
  }
  return node.voter
    ? { word: "Standby", tone: "idle" }
    : { word: "Standby, not voting", tone: "busy" };
}

/** The warnings about a server, beginning with why it is slow. */
export function nodeWarnings(node: Node): string[] {
  const reboot = node.needsReboot === undefined ? [] : [`It needs a reboot. ${node.needsReboot}`];
  const warnings = [...(node.status.warnings ?? []), ...reboot];
  return node.slow === undefined ? warnings : [`It is slow. ${node.slow}`, ...warnings];
}
