import type { Inbound } from "~/platform/api/types/vpn";

/** A worker's place in a chain, after the entry. */
export interface Hop {
  inbound: Inbound;
  /** The id of the worker before it. */
  from: string;
  node: string;
  /** The entry is hop 1. */
  number: number;
  exit: boolean;
}

export function hopsOf(inbound: Inbound): Hop[] {
  return inbound.hops.map((node, at) => ({
    inbound,
    from: inbound.hops[at - 1] ?? inbound.node,
    node,
    number: at + 2,
    exit: at === inbound.hops.length - 1,
  }));
}
