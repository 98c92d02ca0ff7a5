import { expect, test } from "vitest";
import { Speech } from "./speech";

function event(name: string, data: unknown): Uint8Array {
  return new TextEncoder().encode(`event: ${name}\ndata: ${JSON.stringify(data)}\n\n`);
}

function bytes(...all: number[]): string {
  return btoa(String.fromCharCode(...all));
}

test("a multi-byte character may be split across events", () => {
  const speech = new Speech();
  speech.feed(event("output", { data: bytes(0xc3) }));
  speech.feed(event("errors", { data: bytes(0xa9, 0x21) }));
  expect(speech.text).toBe("é!");
  expect(speech.end).toBeUndefined();
});

test("escape sequences are stripped, and the reason for the end is kept", () => {
  const speech = new Speech();
  speech.feed(event("output", { data: btoa("\u001b[31mred\u001b[0m\r\n") }));
  speech.feed(event("failure", { why: "Its worker is gone." }));
  expect(speech.text).toBe("red\n");
  expect(speech.end).toBe("Its worker is gone.");
});
