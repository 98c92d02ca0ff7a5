import { expect, it } from "vitest";
import { type Log, MOST_LINES, withEvent } from "./logStream";

const EMPTY: Log = { lines: [], notices: [] };
const lines = (...texts: string[]) =>
  JSON.stringify(texts.map((line) => ({ time: "", instance: "a", line })));

it("shows no escape sequences", () => {
  const log = withEvent(
    EMPTY,
    "lines",
    lines("\u001b[31mred\u001b[0m\r", "\u001b]0;title\u0007ok"),
  );
  expect(log.lines.map(({ line }) => line)).toEqual(["red", "ok"]);
});

it("keeps the last lines, and every notice", () => {
  const many = Array.from({ length: MOST_LINES + 1 }, (_, i) => String(i));
  const log = withEvent(withEvent(EMPTY, "notice", '{"why":"No w2."}'), "lines", lines(...many));
  expect([log.lines.length, log.lines[0]?.line, log.notices]).toEqual([
    MOST_LINES,
    "1",
    ["No w2."],
  ]);
});
