import type { Node } from "~/platform/api/types/cluster";
import type { Guest, Image, Instance } from "~/platform/api/types/instance";
import { binary } from "~/platform/util/bytes";
import { sentence } from "~/platform/util/words";

export const INSTANCES_PAGE = "/clusters/self/instances";
export const VOLUMES_PAGE = "/clusters/self/volumes";

/** The path of a virtual machine's root disk among its volumes. */
export const ROOT = "/";

export const IMAGE_TYPES: Record<Image["layout"], string> = {
  archive: "Container",
  layers: "Container",
  root: "Container",
  qcow2: "Virtual machine disk",
  raw: "Virtual machine disk",
  iso: "Installation ISO",
};

export function isMachineImage({ layout }: Image): boolean {
  return layout === "qcow2" || layout === "raw" || layout === "iso";
}

export function isEmulating(node: Node): boolean {
  return node.machines?.accelerator === "tcg";
}

export function typeOf({ guest }: Instance): string {
  if (!guest) {
    return "Cloud server";
  }
  return guest.vm ? "Virtual machine" : "Container";
}

/** "2 CPU, 4 GiB", without what has no limit. */
export function sizeOf({ cpuMillis, memoryBytes }: Pick<Guest, "cpuMillis" | "memoryBytes">) {
  const limits = [cpuMillis && `${cpuMillis / 1000} CPU`, memoryBytes && binary(memoryBytes)];
  return limits.filter(Boolean).join(", ") || "No limit";
}

/** The address in the private network first, then those that the guest agent reports. */
export function addressesOf({ address, status }: Instance): string[] {
  return [...new Set([address, ...(status.applied?.addresses ?? [])])].filter(Boolean);
}

export function portsOf({ ports }: Instance): string {
  return ports
    .map(
      ({ address, outside, inside, protocol }) =>
        `${address ? `${address}:` : ""}${outside} → ${inside}${protocol === "udp" ? " (UDP)" : ""}`,
    )
    .join(", ");
}

/** Lists the changed settings that need a restart; empty if there are none. */
export function pendingOf({ status }: Instance): string {
  const names = status.state === "Running" ? (status.applied?.afterRestart ?? []) : [];
  return names
    .map((name) => sentence(name.replace(/(Bytes|Millis)$/, "")).toLowerCase())
    .join(", ")
    .replace(/\b(cpu|ssh)\b/g, (word) => word.toUpperCase());
}
