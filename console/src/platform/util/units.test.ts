import { expect, it } from "vitest";
import { parseSpan } from "~/platform/forms/codecs";
import cases from "../../../../model/src/test/resources/units.json";
import { binary, bytes, parseBytes, parseSize } from "./bytes";

const parsers = { traffic: parseBytes, capacity: parseSize, seconds: parseSpan };

it.each(["traffic", "capacity", "seconds"] as const)(
  "%s is read as the command line reads it",
  (group) => {
    const all = Object.entries(cases[group]);
    expect(all.map(([text]) => [text, parsers[group](text)])).toEqual(
      all.map(([text, expected]) => [text, typeof expected === "number" ? expected : undefined]),
    );
  },
);

it("sizes are printed as the command line prints them", () => {
  expect(Object.keys(cases.decimal).map((count) => bytes(Number(count)))).toEqual(
    Object.values(cases.decimal),
  );
  expect(Object.keys(cases.binary).map((count) => binary(Number(count)))).toEqual(
    Object.values(cases.binary),
  );
});
