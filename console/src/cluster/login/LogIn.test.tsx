import { describe } from "vitest";
import { expect, test } from "~/test/app";

test("the page asked for opens after logging in", async ({ page }) => {
  await page.goto("/clusters/self/users?q=chen");
  await page.getByLabel("Password").fill("partridge-42");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("link", { name: "chen.wei", exact: true })).toBeVisible();
});

describe("an initial password", () => {
  test.override({ seed: "first" });

  test("must be changed before the console opens", async ({ page }) => {
    await page.goto("/");
    await page.getByLabel("Password").fill("partridge-42");
    await page.keyboard.press("Enter");
    await expect(page.getByRole("heading", { name: "Choose a password" })).toBeVisible();
    await page.getByLabel("Current password").fill("partridge-42");
    await page.getByLabel("New password", { exact: true }).fill("short");
    await page.getByLabel("New password again").fill("other");
    await page.getByRole("button", { name: "Change password" }).click();
    await expect(page.getByText("The passwords do not match.")).toBeVisible();
    await page.getByLabel("New password again").fill("short");
    await page.getByRole("button", { name: "Change password" }).click();
    await expect(page.getByText("must have 10-256 characters")).toBeVisible();
    await page.getByLabel("New password", { exact: true }).fill("longer-than-ten");
    await page.getByLabel("New password again").fill("longer-than-ten");
    await page.getByRole("button", { name: "Change password" }).click();
    await expect(page.getByRole("heading", { name: "Fleet", level: 1 })).toBeVisible();
  });
});

test("logging out ends the session", async ({ page, enter }) => {
  await enter("/");
  await page.getByRole("button", { name: /admin/ }).click();
  await page.getByRole("menuitem", { name: "Log out" }).click();
  await expect(page.getByRole("heading", { name: "Log in" })).toBeVisible();
  await page.goto("/clusters/self");
  await expect(page.getByRole("heading", { name: "Log in" })).toBeVisible();
});
