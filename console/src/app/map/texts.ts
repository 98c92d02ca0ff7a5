import type { Masters } from "~/platform/api/types/cluster";
import type { Topology } from "~/vpn/topology/graph";

/** The summaries beside the map's three headings. */
export function textsOf(
  topology: Topology,
  masters: Masters | undefined,
): { masters: string; workers: string; routes: string } {
  const ready = topology.workers.filter((w) => w.node.status.state === "Ready").length;
  const shown = topology.routes.filter((r) => r.live > 0).length;
  const all = topology.workers.length;
  return {
    masters: masters === undefined ? "" : quorumText(masters),
    workers:
      masters?.quorum.ok === false
        ? "state unknown"
        : ready === all
          ? `${all} ready`
          : `${ready} of ${all} ready`,
    routes:
      topology.routes.length === 0
        ? "none yet"
        : shown === topology.routes.length
          ? `${shown} shown to users`
          : `${shown} of ${topology.routes.length} shown to users`,
  };
}

/** A short summary of the quorum's fault tolerance. */
export function quorumText(masters: Masters): string {
  const { ok, mayLose, voters, fatalZones } = masters.quorum;
  if (!ok) {
    return "no quorum";
  }
  if (mayLose > 0) {
    return fatalZones.length === 0
      ? `may lose ${mayLose}`
      : `may lose ${mayLose}, but not zone ${fatalZones.join(", ")}`;
  }
  return voters === 1 ? "the only one" : "may lose none";
}
