import { expect, it } from "vitest";
import { type Hit, bestOf } from "./hits";

const hit = (kind: string, name: string, detail = ""): Hit => ({
  kind,
  id: `id-${name}`,
  name,
  detail,
  to: "",
});
const names = (hits: Hit[], query: string) => bestOf(hits, query).map(({ name }) => name);

it("ranks an equal name before a beginning, a part and a detail", () => {
  const hits = [
    hit("Node", "x", "web"),
    hit("Node", "my-web"),
    hit("Node", "web-1"),
    hit("Image", "Web"),
  ];
  expect(names(hits, " WEB ")).toEqual(["Web", "web-1", "my-web", "x"]);
  expect(names(hits, "image web")).toEqual(["Web"]);
  expect(names(hits, "id-x")).toEqual(["x"]);
  expect(names(hits, "node")).toEqual([]);
});

it("keeps room for other kinds beside thousands of one", () => {
  const many = Array.from({ length: 5000 }, (_, i) => hit("Instance", `shop-${i}`));
  const found = names([...many, hit("Volume", "shop-data")], "shop");
  expect(found).toHaveLength(7);
  expect(found).toContain("shop-data");
});
