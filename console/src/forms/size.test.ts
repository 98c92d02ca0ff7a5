import { expect, it } from "vitest";
import { measureOf, sizeOf } from "./size";

const size = { minSize: "2", maxSize: "6", measure: "cpu", capacity: "" };

it("a scaling metric survives a round trip through the form", () => {
  for (const scaleBy of ["cpu", "requests:100", "connections:500"]) {
    expect(sizeOf({ ...size, ...measureOf(scaleBy) }).scaleBy).toBe(scaleBy);
  }
});
