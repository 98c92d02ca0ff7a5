import { type Page, dialogOf, expect, row, test, testWith } from "~/test/app";
import { ACCOUNT } from "../../../simulated/cluster";

async function search(page: Page, text: string): Promise<void> {
  await page.keyboard.press("Control>}k{/Control");
  await page.getByRole("combobox", { name: "Search" }).fill(text);
  await expect(dialogOf(page).getByRole("status")).toContainText(/result|Nothing/);
}

test("the keyboard finds a node by its address, a user and a setting", async ({ page, enter }) => {
  await enter("/clusters/self/plans");
  await search(page, "198.51.100.2");
  await expect(page.getByRole("option")).toHaveCount(2);
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("complementary")).toContainText("ams-2");

  await search(page, "chen.w");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { name: "chen.wei" })).toBeVisible();

  await search(page, "tokens");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/settings\/tokens/);
});

testWith("manyUsers")("only a few of many users are read", async ({ page, enter, network }) => {
  await enter("/clusters/self/plans");
  await search(page, "1");
  await expect(page.getByRole("option", { name: /User$/ })).toHaveCount(6);
  const asked = network.requests.map(({ path }) => path).filter((path) => path.includes("users"));
  expect(asked).toEqual(["/v1/clusters/self/users?q=1&limit=6"]);
  await page.getByRole("option", { name: "All users with" }).click();
  await expect(page).toHaveURL(/users\?q=1/);
});

test("a reseller finds only their own users", async ({ page, cluster }) => {
  const account = { name: "rita", password: ACCOUNT.password };
  await cluster.api("POST", "/v1/admins", { ...account, role: "reseller" });
  await cluster.api("POST", "users", { name: "chen.fra", owner: "rita" });
  await page.goto("/");
  await page.getByLabel("Administrator").fill(account.name);
  await page.getByLabel("Password").fill(account.password);
  await page.keyboard.press("Enter");
  await expect(row(page, "chen.fra")).toBeVisible();
  for (const text of ["chen", "fra"]) {
    await search(page, text);
    await expect(page.getByRole("option")).toHaveCount(1);
    await expect(dialogOf(page)).not.toContainText("could not");
    await page.keyboard.press("Escape");
  }
});
