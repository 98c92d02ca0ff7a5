import { readFileSync, readdirSync } from "node:fs";
import { expect, it } from "vitest";
import { PLACES, commandsIn } from "./places";

it("maps every command that the API recommends to a page", () => {
  const sources = ["../master/src/main", "../model/src/main"].flatMap((root) =>
    readdirSync(root, { recursive: true, encoding: "utf8" })
      .filter((file) => file.endsWith(".java"))
      .map((file) => `${root}/${file}`),
  );
  const commands = sources.flatMap((file) =>
    commandsIn(readFileSync(file, "utf8").replaceAll(/"\s*\+ "/g, "")),
  );
  expect(commands).toContain("backup");
  expect([...new Set(commands)].filter((command) => !PLACES.has(command))).toEqual([]);
});
