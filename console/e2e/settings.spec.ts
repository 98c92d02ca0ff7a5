import { expect, test } from "./app";

test.use({ seed: "empty" });

test("a token is shown once, then only its name", async ({ page, enter }) => {
  await enter("/settings/tokens");
  await page.getByRole("button", { name: "New token" }).click();
  await page.getByLabel("Name").fill("backup");
  await page.getByRole("button", { name: "Create token" }).click();
  await expect(page.getByText(/^covey_/)).toBeVisible();
  await page.getByRole("button", { name: "I have saved it" }).click();
  await expect(page.getByText(/^covey_/)).toHaveCount(0);
  await expect(page.getByRole("cell", { name: "backup", exact: true })).toBeVisible();
  await page.getByRole("button", { name: "Revoke backup" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Revoke", exact: true }).click();
  await expect(page.getByRole("cell", { name: "backup", exact: true })).toHaveCount(0);
});
