import type { Elastic } from "~/api/types/cluster";

export type Decision = Elastic["decisions"][number];

/** A scaling decision and its position, in percent of the chart from its upper left corner. */
export interface Point {
  decision: Decision;
  x: number;
  y: number;
}

export interface Steps {
  /** Oldest first. */
  points: Point[];
  /** SVG paths in a 100 by 100 view box. */
  line: string;
  area: string;
  /** The y coordinate of an instance count. */
  heightOf(size: number): number;
}

/** Keeps the first step and the highest count off the chart's edges. */
const MARGIN = 1.1;
const SHORTEST_MILLIS = 60_000;

/** Computes a step chart of the instance count up to now; `top` is the highest count shown. */
export function stepsOf(latestFirst: readonly Decision[], now: number, top: number): Steps {
  const decisions = latestFirst.toReversed();
  const heightOf = (size: number) => round(100 - (100 * size) / (top * MARGIN));
  const first = decisions[0];
  const oldest = first === undefined ? now : Date.parse(first.at);
  const span = Math.max(SHORTEST_MILLIS, now - oldest) * MARGIN;
  const points = decisions.map((decision) => ({
    decision,
    // The browser's clock may be behind the cluster's.
    x: Math.min(100, round(100 - (100 * (now - Date.parse(decision.at))) / span)),
    y: heightOf(decision.to),
  }));
  const steps = points.map(({ x, y }) => `H${x}V${y}`).join("");
  const line = `M0 ${heightOf(first?.from ?? 0)}${steps}H100`;
  return { points, line, area: `${line}V100H0Z`, heightOf };
}

function round(value: number): number {
  return Math.round(value * 100) / 100;
}
