import { choose, dialogOf, expect, row, test } from "./app";
import { openSession } from "./session";

test("a reseller sells a plan within a quota, and sees nothing else", async ({ page, enter }) => {
  const click = (name: string) => page.getByRole("button", { name, exact: true }).first().click();
  const account = { name: "rita", password: "a long enough password" };
  await enter("/clusters/self/plans");
  await click("New plan");
  await page.getByLabel("Name").fill("basic");
  await page.getByLabel("Duration in days").fill("30");
  await page.getByText("On hold until first use").click();
  await choose(page, "Reset usage", "Daily");
  await click("Create plan");
  await click("Edit basic");
  await page.getByLabel("Data limit").fill("60 GB");
  await click("Save");
  await expect(row(page, "basic")).toContainText("60 GB, 30 days from first use");

  await page.goto("/settings/administrators");
  await click("New administrator");
  await dialogOf(page).getByLabel("Name").fill(account.name);
  await dialogOf(page).getByLabel("Password").fill(account.password);
  await choose(page, "Role", "Reseller");
  await click("Create");
  await click("Actions for rita");
  await page.getByRole("menuitem", { name: "Set quota…" }).click();
  await page.getByLabel("Data", { exact: true }).fill("100 GB");
  await click("Save");
  await expect(dialogOf(page)).toHaveCount(0);

  await page.goto("about:blank");
  const refused: string[] = [];
  page.on("response", (answer) => answer.status() === 403 && refused.push(answer.url()));
  await openSession(page, account);
  await page.goto("/clusters/self/inbounds");
  await expect(page.getByText("No user yet")).toBeVisible();
  const sell = async (name: string) => {
    await click("New user");
    await page.getByLabel("Name").fill(name);
    await choose(page, "Plan", "basic");
    await click("Create user");
  };
  await sell("fern");
  await expect(dialogOf(page).locator("code").filter({ hasText: "/sub/" })).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(row(page, "fern")).toContainText("On hold");
  await expect(page.getByText("Your quota: 60 GB of 100 GB")).toBeVisible();
  await row(page, "fern").getByText("On hold").click();
  await expect(page.getByRole("heading", { name: "fern" })).toBeVisible();
  await page.goBack();
  await sell("gus");
  await expect(dialogOf(page)).toContainText("only 40 GB left");
  expect(refused).toEqual([]);
});
