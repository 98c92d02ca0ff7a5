import { expect, it } from "vitest";
import { measureOf, sizeOf } from "./size";

const size = { minSize: "2", maxSize: "6", measure: "cpu", capacity: "" };

it("a measure is read and written as the API has it", () => {
  for (const scaleBy of ["cpu", "requests:100", "connections:500"]) {
    expect(sizeOf({ ...size, ...measureOf(scaleBy) }).scaleBy).toBe(scaleBy);
  }
});
