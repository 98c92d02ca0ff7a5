import { dialogOf, expect, expectToast, test } from "./app";

test.use({ seed: "noGuests" });

test("an instance is created, stopped and deleted", async ({ page, enter }) => {
  await enter("/clusters/self/instances");
  const blog = page.getByRole("row", { name: "blog" });
  await expect(page.getByText("No instance yet")).toBeVisible();
  await page.getByRole("button", { name: "New instance" }).first().click();
  await page.getByLabel("Name").fill("blog");
  await page.getByLabel("Worker port").fill("8080");
  await page.getByRole("button", { name: "Create instance" }).click();
  await expect(dialogOf(page)).toContainText("A number from 1 to 65535.");
  await page.getByLabel("Instance port").fill("80");
  await page.getByRole("button", { name: "Create instance" }).click();
  await expect(blog).toContainText("Running");
  await expect(blog).toContainText("8080 → 80");
  await page.getByRole("button", { name: "Actions for blog" }).click();
  await page.getByRole("menuitem", { name: "Restart" }).click();
  await expectToast(page, "blog is restarting");
  await page.getByRole("button", { name: "Actions for blog" }).click();
  await page.getByRole("menuitem", { name: "Log" }).click();
  await expect(dialogOf(page)).toContainText("nginx listens on port 80");
  await page.getByRole("button", { name: "Close" }).click();
  await page.getByRole("button", { name: "Actions for blog" }).click();
  await page.getByRole("menuitem", { name: "Make an image…" }).click();
  await page.getByRole("button", { name: "Make image" }).click();
  await expect(dialogOf(page)).toContainText("image blog-image");
  await page.getByRole("button", { name: "Close" }).click();
  await page.getByRole("button", { name: "Actions for blog" }).click();
  await page.getByRole("menuitem", { name: "Stop" }).click();
  await expect(blog).toContainText("Stopped");
  await page.getByRole("button", { name: "Actions for blog" }).click();
  await page.getByRole("menuitem", { name: "Delete" }).click();
  await expect(blog).toHaveCount(0);
});
