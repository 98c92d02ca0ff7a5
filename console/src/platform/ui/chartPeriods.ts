import type { Step } from "./timeScale";

/** The periods that charts of a master's history offer. */
export const PERIODS = [
  { value: "10m", label: "10 min", seconds: 600 },
  { value: "1h", label: "1 hour", seconds: 3600 },
  { value: "1d", label: "1 day", seconds: 86_400 },
  { value: "1w", label: "1 week", seconds: 604_800 },
] as const;

/** A history is no event, so it is read again when it has grown. */
export function refreshMillis(seconds: number): number {
  return seconds <= 3600 ? 10_000 : 60_000;
}

/** One measurement of a history, for a chart. */
export function stepsOf<P extends { at: string }>(
  history: { stepSeconds: number; points: readonly P[] },
  valueOf: (point: P) => number | null,
): Step[] {
  return history.points.flatMap((point) => {
    const [at, value] = [Date.parse(point.at), valueOf(point)];
    return value === null ? [] : [{ at, until: at + history.stepSeconds * 1000, value }];
  });
}
