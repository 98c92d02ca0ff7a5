import { expect, test } from "vitest";
import { COMMAND, SIZE, THOUSANDTHS, WHOLE, variables } from "~/platform/forms/codecs";
import { isUnreadable } from "~/platform/forms/request";
import { DISK, PORT_PAIRS } from "./settings";

test("sizes are binary, and empty ones are left to the server", () => {
  expect(THOUSANDTHS.parse("0.5")).toBe(500);
  expect(SIZE.parse("512M")).toBe(2 ** 29);
  expect([" ", "0", "20G"].map(DISK.parse)).toEqual([null, 0, 20 * 2 ** 30]);
});

test("a port is TCP unless it says udp", () => {
  const ports = PORT_PAIRS.parse("53:53/tcp, 53:5353/udp 127.0.0.1:80:80");
  expect(ports.map(({ protocol }) => protocol)).toEqual(["tcp", "udp", "tcp"]);
  expect(PORT_PAIRS.format(ports)).toBe("53:53, 53:5353/udp, 127.0.0.1:80:80");
});

test("a command keeps its words when it is shown and read again", () => {
  const words = ["sh", "-c", "echo 'a b' && exit $?", ""];
  expect(COMMAND.parse(COMMAND.format(words))).toEqual(words);
  expect(COMMAND.parse("node 'a b.js'")).toEqual(["node", "a b.js"]);
  expect(COMMAND.parse("a && b")).toEqual(["/bin/sh", "-c", "a && b"]);
});

test("invalid text is recognised", () => {
  const values = [
    THOUSANDTHS.parse("-1"),
    SIZE.parse("0"),
    PORT_PAIRS.parse("80"),
    WHOLE.parse("x"),
  ];
  expect(values.map(isUnreadable)).toEqual([true, true, true, true]);
});

test("a variable is kept by its name, set with a value and removed with its line", () => {
  const patch = variables(["KEPT", "SET", "GONE"]).parse("KEPT\nSET=a=b\nNEW=");
  expect(patch).toEqual({ SET: "a=b", NEW: "", GONE: null });
});

test("there is one variable per line, whatever its value contains", () => {
  expect(variables().parse(" A=1\n\nURL=http://x/?a=b \nLONE")).toEqual({
    A: "1",
    URL: "http://x/?a=b",
    LONE: "",
  });
});
