import { expect, it } from "vitest";
import { stepsOf } from "./scaling";

const now = Date.parse("2026-05-04T12:00:00Z");
const decision = (minutes: number, from: number, to: number) => ({
  at: new Date(now - minutes * 60_000).toISOString(),
  from,
  to,
  why: "",
});

it("the number of instances is drawn from the oldest decision to now", () => {
  const { points, line, area } = stepsOf([decision(5, 4, 2), decision(10, 2, 4)], now, 4);
  expect(points.map(({ x }) => x)).toEqual([9.09, 54.55]);
  expect(line).toBe("M0 54.55H9.09V9.09H54.55V54.55H100");
  expect(area).toBe(`${line}V100H0Z`);
});

it("a decision newer than the browser's clock stays inside the chart", () => {
  const { points } = stepsOf([decision(-1, 1, 2)], now, 2);
  expect(points[0]?.x).toBe(100);
});
