import { expect, test } from "vitest";
import { LogText } from "./logText";

function event(name: string, data: unknown): Uint8Array {
  return new TextEncoder().encode(`event: ${name}\ndata: ${JSON.stringify(data)}\n\n`);
}

function bytes(...all: number[]): string {
  return btoa(String.fromCharCode(...all));
}

test("a multi-byte character may be split across events", () => {
  const log = new LogText();
  log.feed(event("output", { data: bytes(0xc3) }));
  log.feed(event("errors", { data: bytes(0xa9, 0x21) }));
  expect(log.text).toBe("é!");
  expect(log.end).toBeUndefined();
});

test("escape sequences are stripped, and the reason for the end is kept", () => {
  const log = new LogText();
  log.feed(event("output", { data: btoa("\u001b[31mred\u001b[0m\r\n") }));
  log.feed(event("failure", { why: "Its worker is gone." }));
  expect(log.text).toBe("red\n");
  expect(log.end).toBe("Its worker is gone.");
});
