import { type Page, dialogOf, expect, row, test } from "./app";

const heading = (page: Page, name: string) =>
  page.getByRole("heading", { name, exact: true, level: 1 });
const click = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

/** Opens a resource's page by a click beside its name, and loads that page's URL again. */
async function open(page: Page, name: string): Promise<void> {
  await row(page, name)
    .getByRole("cell")
    .first()
    .click({ position: { x: 3, y: 3 } });
  await expect(heading(page, name)).toBeVisible();
  await page.reload();
  await expect(heading(page, name)).toBeVisible();
}

test("a user's row opens their page, where they are edited and deleted", async ({
  page,
  enter,
}) => {
  await enter("/clusters/self/users");
  await row(page, "chen.wei").getByText("Active").click();
  await expect(heading(page, "chen.wei")).toBeVisible();
  await click(page, "Edit…");
  await page.getByLabel("Data limit", { exact: true }).fill("2 TB");
  await click(page, "Save");
  await expect(page.getByRole("main")).toContainText("of 2 TB");
  await click(page, "Actions for chen.wei");
  await page.getByRole("menuitem", { name: "Delete" }).click();
  await expect(heading(page, "Users")).toBeVisible();
  await expect(row(page, "chen.wei")).toHaveCount(0);
});

test("the sidebar leads to the servers, and the keyboard to one of them", async ({
  page,
  enter,
}) => {
  await enter("/");
  await page
    .getByRole("navigation", { name: "Main" })
    .getByRole("link", { name: "Servers" })
    .click();
  await expect(row(page, "par-1")).toContainText("Drained");
  await page.getByRole("link", { name: "fra-2" }).press("Enter");
  await expect(heading(page, "fra-2")).toBeVisible();
  await click(page, "Drain");
  await expect(page.getByRole("button", { name: "Resume" })).toBeVisible();
  await open(page, "Frankfurt TV");
  await expect(page.getByRole("main")).toContainText("www.zdf.de");
});

test("a split list is edited on its page, within the API's bounds", async ({
  page,
  enter,
  cluster,
}) => {
  await cluster.api("POST", "split-lists", { name: "Banks", domains: ["bank.example"] });
  await enter("/clusters/self/routes");
  await open(page, "Banks");
  await click(page, "Edit…");
  await page.getByLabel("Domains").fill("bank.example\ntax.example");
  await page.getByLabel("Download every").fill("5");
  await click(page, "Save");
  await expect(page.getByLabel("Download every")).toHaveAccessibleDescription(
    "A number from 10 to 43200.",
  );
  await expect(page.getByLabel("Download every")).toBeFocused();
  await page.getByLabel("Download every").fill("60");
  await click(page, "Save");
  await expect(dialogOf(page)).toHaveCount(0);
  await expect(page.getByRole("main")).toContainText("bank.example, tax.example");
  await click(page, "Remove…");
  await page.getByRole("dialog").getByRole("button", { name: "Remove", exact: true }).click();
  await expect(heading(page, "Routes")).toBeVisible();
});

test("routes, plans and accounts have pages", async ({ page, enter, cluster }) => {
  await cluster.api("POST", "plans", { name: "basic" });
  await cluster.api("POST", "exits", {
    name: "Office",
    proxy: "socks5://192.0.2.1:1080",
    allTraffic: true,
  });
  await cluster.api("POST", "join-strings", {});
  for (const [list, name] of [
    ["/clusters/self/routes", "Europe"],
    ["/clusters/self/routes", "Office"],
    ["/clusters/self/plans", "basic"],
    ["/settings/tokens", "billing"],
    ["/settings/administrators", "maren"],
    ["/settings/join-strings", "Worker"],
  ] as const) {
    await enter(list);
    await open(page, name);
  }
  await page.goto("/clusters/self/plans/nothing");
  await expect(page.getByText("Plan not found")).toBeVisible();
});

test.describe("with guests", () => {
  test.use({ seed: "guests" });

  test("each kind that instances use has pages", async ({ page, enter, cluster }) => {
    await cluster.api("POST", "secrets", { name: "pin", generate: true });
    for (const [list, name] of [
      ["images", "web"],
      ["flavors", "small"],
      ["networks", "back"],
      ["secrets", "pin"],
      ["secrets", "anna"],
      ["volumes", "fast"],
      ["volumes", "scratch"],
      ["instances", "wiki"],
    ] as const) {
      await enter(`/clusters/self/${list}`);
      await open(page, name);
    }
  });
});
