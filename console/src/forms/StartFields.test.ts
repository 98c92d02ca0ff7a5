import { expect, it } from "vitest";
import { startOf, variablesOf } from "./StartFields";

it("parses one variable per line, whatever its value contains", () => {
  expect(variablesOf(" A=1\n\nURL=http://x/?a=b \nLONE")).toEqual({
    A: "1",
    URL: "http://x/?a=b",
    LONE: "",
  });
});

it("sends no environment for servers in a cloud", () => {
  expect(startOf({ environment: "A=1", userData: "x" }, "north")).toEqual({ userData: "x" });
});
