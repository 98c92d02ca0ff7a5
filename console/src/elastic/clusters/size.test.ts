import { expect, it } from "vitest";
import { measureOf, scaleByOf } from "./size";

it("a scaling metric survives a round trip through the form", () => {
  for (const scaleBy of ["cpu", "requests:100", "connections:500"]) {
    const { measure, capacity } = measureOf(scaleBy);
    expect(scaleByOf(measure, capacity)).toBe(scaleBy);
  }
});
