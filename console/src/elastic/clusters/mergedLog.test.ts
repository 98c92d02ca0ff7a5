import { expect, it } from "vitest";
import { MOST_LINES, append } from "./mergedLog";

it("a line that arrives in pieces is not mixed with another instance's", () => {
  const lines = append(append(append([], "a", "one\ntw"), "b", "other\n"), "a", "o\n");
  expect(lines.map(({ instance, text }) => `${instance} ${text}`)).toEqual([
    "a one",
    "b other",
    "a two",
  ]);
});

it("only the latest lines are kept", () => {
  const lines = append(append([], "a", "old\n".repeat(3 * MOST_LINES)), "b", "new\n");
  expect(lines).toHaveLength(MOST_LINES);
  expect(lines.at(-1)?.text).toBe("new");
});
