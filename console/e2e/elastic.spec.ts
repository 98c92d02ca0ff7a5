import { dialogOf, expect, test } from "./test";

test("an elastic cluster is created, gets another image, and is deleted", async ({
  page,
  enter,
}) => {
  await enter("/");
  // The form picks its default image from the data that is loaded when it opens.
  await expect(page.getByText(/^\d+ clusters$/)).toBeVisible();
  const web = page.getByRole("article").filter({ hasText: "web" });
  await page.getByRole("button", { name: "New elastic cluster" }).click();
  await page.getByLabel("Name").fill("web");
  await page.getByLabel("Load balancer port").fill("0");
  await page.getByRole("button", { name: "Create cluster" }).click();
  await expect(dialogOf(page)).toContainText("a number from 1 to 65535");
  await page.getByLabel("Load balancer port").fill("8000");
  await page.getByRole("button", { name: "Create cluster" }).click();
  await expect(dialogOf(page)).toContainText("The instances are healthy");
  await page.getByRole("button", { name: "Close" }).click();
  await expect(web).toContainText(":8000");
  await page.getByRole("button", { name: "Actions for web" }).click();
  await page.getByRole("menuitem", { name: "New image…" }).click();
  await page.getByRole("button", { name: "Roll out" }).click();
  await expect(dialogOf(page)).toContainText("The instances are healthy");
  await page.getByRole("button", { name: "Close" }).click();
  await page.getByRole("button", { name: "Actions for web" }).click();
  await page.getByRole("menuitem", { name: "Delete…" }).click();
  await expect(dialogOf(page)).toContainText("Its instances end");
  await page.getByRole("button", { name: "Delete cluster" }).click();
  await expect(web).toHaveCount(0);
});

test("an elastic cluster's card explains its scaling decisions", async ({ page, enter }) => {
  await enter("/");
  const shop = page.getByRole("article").filter({ hasText: "shop" });
  const latest = shop.getByRole("button", { name: /^From 3 to 4, \d+ min ago: / });
  await latest.focus();
  await latest.press("ArrowLeft");
  await expect(shop.getByRole("button", { name: /^From 4 to 3/ })).toBeFocused();
  await expect(shop.getByRole("paragraph").filter({ hasText: "From 4 to 3" })).toBeVisible();
  await expect(shop).toContainText("ssh -J root@198.51.100.10:30004");
});
