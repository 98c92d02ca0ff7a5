import { expect, it } from "vitest";
import { decode, diffRows, encode } from "./text";

it("keeps every byte of a text, and refuses what it would corrupt", () => {
  expect(decode(encode("\uFEFFgröße\n"))).toBe("\uFEFFgröße\n");
  expect(decode(btoa("\xff"))).toBeUndefined();
  expect(decode(btoa("a\r\n"))).toBeUndefined();
});

it("puts replaced lines side by side, with three lines of context", () => {
  const rows = diffRows("a\nb\nc\nd\ne\n", "x\ny\nb\nc\nd\ne\n");
  expect(rows?.map((row) => `${row.left?.number ?? ""}:${row.right?.number}`)).toEqual([
    "1:1",
    ":2",
    "2:3",
    "3:4",
    "4:5",
  ]);
});
