import { describe, expect, it } from "vitest";
import { checkEvent } from "./contract.ts";
import { misfits } from "./schema.ts";
import { seed } from "./seed/index.ts";
import { shownOf } from "./shown.ts";
import { SCHEMAS, view } from "./views.ts";

const now = () => new Date("2026-05-04T12:00:00Z");

describe("the mock", () => {
  it.each(["usual", "empty", "first", "viewer", "large", "guests"])(
    "serves the world '%s' as the OpenAPI document specifies",
    (name) => {
      const world = seed(name, now);
      for (const kind of world.kinds.keys()) {
        for (const row of world.rows(kind)) {
          const shown = shownOf(view(world, kind, row));
          expect(checkEvent(SCHEMAS[kind] ?? kind, shown)).toEqual([]);
        }
      }
    },
  );
});

describe("schema validation", () => {
  const named = { Name: { type: "string" } };
  const schema = {
    type: "object",
    properties: {
      name: { $ref: "#/components/schemas/Name" },
      state: { enum: ["a", "b"] },
      until: { type: ["string", "null"] },
      list: { type: "array", items: { type: "integer" } },
    },
    required: ["name"],
    additionalProperties: false,
  };

  it("accepts a valid value", () => {
    const value = { name: "x", state: "a", until: null, list: [1, 2] };
    expect(misfits(schema, value, named)).toEqual([]);
  });

  it("reports missing, unknown and mistyped fields", () => {
    expect(misfits(schema, { state: "c", more: 1, list: [1.5] }, named)).toEqual([
      "it.name is required",
      "it.state must be one of a, b",
      "it.more is unknown",
      "it.list[0] must be integer, not number",
    ]);
  });
});
