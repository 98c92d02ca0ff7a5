import { expect, it } from "vitest";
import { linePath } from "./sparkline";

const frame = { slots: 3, width: 20, height: 12 };

it("draws nothing for a single value", () => {
  expect(linePath([5], frame)).toBeNull();
});

it("starts at the right edge and grows to the left", () => {
  expect(linePath([0, 10], { ...frame, top: 10 })?.line).toBe("M10 11L20 1");
});

it("shows the newest values only, and a flat line when all are zero", () => {
  expect(linePath([9, 0, 0, 0], frame)?.line).toBe("M0 11L10 11L20 11");
});

it("clamps values to a fixed maximum", () => {
  expect(linePath([0, 4], { ...frame, top: 1 })?.line).toBe("M10 11L20 1");
});
