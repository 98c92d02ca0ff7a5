import { clock, day } from "~/platform/util/time";

/** A value that holds from `at` until `until`, both in milliseconds. */
export interface Step {
  at: number;
  until: number;
  value: number;
}

/** What a chart spans: a period, and the values from 0 to `top`. */
export interface Scale {
  from: number;
  to: number;
  top: number;
}

/** The position of a time, in percent from the left edge. */
export function xOf({ from, to }: Scale, at: number): number {
  return percentOf((at - from) / (to - from));
}

/** The position of a value, in percent from the top edge. */
export function yOf({ top }: Scale, value: number): number {
  return percentOf(1 - value / top);
}

/** A time on the axis: "14:05", or "3 May" in a period of days. An exact one adds the next unit. */
export function labelOf({ from, to }: Scale, at: number, exact = false): string {
  const minute = clock(at).slice(0, 5);
  if (to - from <= 86_400_000) {
    return exact ? clock(at) : minute;
  }
  const date = day(at).replace(/ \d+$/, "");
  return exact ? `${date} ${minute}` : date;
}

/** SVG paths in a 100 by 100 view box. A time without a value leaves a gap. */
export function pathsOf(steps: readonly Step[], scale: Scale): { line: string; area: string } {
  let line = "";
  let area = "";
  steps.forEach(({ at, until, value }, i) => {
    const [left, right, y] = [xOf(scale, at), xOf(scale, until), yOf(scale, value)];
    const joined = steps[i - 1]?.until === at;
    line += `${joined ? "V" : `M${left} `}${y}H${right}`;
    area += `${joined ? "" : `M${left} 100`}V${y}H${right}`;
    area += steps[i + 1]?.at === until ? "" : "V100Z";
  });
  return { line, area };
}

/** The next round number that is at least the value and has a round half: 7 → 8, 130 → 200. */
export function roundUp(value: number): number {
  const unit = 10 ** Math.floor(Math.log10(value));
  return unit * ([1, 2, 4, 6, 8].find((each) => each * unit >= value) ?? 10);
}

function percentOf(share: number): number {
  return Math.round(Math.min(1, Math.max(0, share)) * 10_000) / 100;
}
