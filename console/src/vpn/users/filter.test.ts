import { expect, it } from "vitest";
import type { User } from "~/platform/api/types/vpn";
import { csvChange } from "./csv";
import { filterOf, parseSort, sortOf, sortText, usedShare } from "./filter";

function user(name: string, fields: Partial<User> = {}): User {
  return {
    id: `id-${name}`,
    name,
    generation: 1,
    createdAt: "",
    revision: 1,
    number: 1,
    enabled: true,
    dataLimitBytes: 0,
    usedBytes: 0,
    upBytes: 0,
    downBytes: 0,
    addedBytes: 0,
    refusals: [],
    lifted: [],
    topUpBytes: 0,
    labels: {},
    routeNames: [],
    note: "",
    routes: [],
    online: 0,
    status: { state: "active", since: "" },
    ...fields,
  };
}

it("a search and a state become terms of a filter", () => {
  expect(filterOf("all", " ")).toBeUndefined();
  expect(filterOf("online", "")).toBe("online>0");
  expect(filterOf("expired", "anna a,b")).toBe("any~anna,any~a\\,b,status.state=expired");
});

it("the sort order survives a round trip through the URL", () => {
  expect(sortText(parseSort("state.desc"))).toBe("state.desc");
  expect(sortOf(parseSort("state.desc"))).toBe("-status.state");
  expect(sortText(parseSort("drop table"))).toBeNull();
});

it("a file is cut between rows, and each part has the names of the columns", () => {
  const rows = Array.from({ length: 2001 }, (_, i) => `u${i},"two\nlines"\r\n`);
  const { parts, items } = csvChange(`name,note\r\n${rows.join("")}`);
  expect(items).toBe(2001);
  expect(parts.slice(1)).toEqual([
    { action: "csv", csv: 'name,note\r\nu2000,"two\nlines"\r\n', rowsBefore: 2000 },
  ]);
});

it("a user without a limit has no used share", () => {
  expect(usedShare(user("a", { usedBytes: 5 }))).toBeNull();
  expect(usedShare(user("a", { usedBytes: 5, dataLimitBytes: 10 }))).toBe(0.5);
});
