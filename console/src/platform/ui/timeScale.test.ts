import { expect, it } from "vitest";
import { labelOf, pathsOf, roundUp, xOf } from "./timeScale";

const scale = { from: 1000, to: 2000, top: 4 };

it("steps are joined, and a time without a value leaves a gap", () => {
  const steps = [
    { at: 1000, until: 1200, value: 2 },
    { at: 1200, until: 1400, value: 4 },
    { at: 1800, until: 2000, value: 1 },
  ];
  expect(pathsOf(steps, scale)).toEqual({
    line: "M0 50H20V0H40M80 75H100",
    area: "M0 100V50H20V0H40V100ZM80 100V75H100V100Z",
  });
});

it("a time outside the period stays inside the chart", () => {
  expect([xOf(scale, 0), xOf(scale, 3000)]).toEqual([0, 100]);
});

it("the axis of a week shows dates", () => {
  const at = new Date(2031, 4, 3, 14, 5).getTime();
  const week = { from: at, to: at + 7 * 86_400_000, top: 1 };
  expect([labelOf(scale, at), labelOf(week, at), labelOf(week, at, true)]).toEqual([
    "14:05",
    "3 May",
    "3 May 14:05",
  ]);
});

it("a scale ends at a round number", () => {
  expect([1, 7, 9, 130].map(roundUp)).toEqual([1, 8, 10, 200]);
});
