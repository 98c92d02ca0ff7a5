import { expect, test } from "vitest";
import { requestOf } from "./settings";

test("sizes are binary, and empty ones are left to the server", () => {
  expect(requestOf({ cpuMillis: "0.5", memoryBytes: "512M", diskBytes: " " }).body).toEqual({
    cpuMillis: 500,
    memoryBytes: 2 ** 29,
  });
  expect(requestOf({ diskBytes: "20" }).body).toEqual({ diskBytes: 20 * 2 ** 30 });
});

test("invalid text is reported for its field", () => {
  const { errors } = requestOf({ cpuMillis: "-1", memoryBytes: "0", ports: "80", bootOrder: "x" });
  expect(Object.keys(errors)).toEqual(["cpuMillis", "memoryBytes", "ports", "bootOrder"]);
});

test("a variable is kept by its name, set with a value and removed with its line", () => {
  const { body } = requestOf({ environment: "KEPT\nSET=a=b\nNEW=" }, ["KEPT", "SET", "GONE"]);
  expect(body).toEqual({ environment: { SET: "a=b", NEW: "", GONE: null } });
});
