import { expect, test } from "./app";

test("a wrong password is refused in place, the right one opens the fleet", async ({ page }) => {
  await page.goto("/");
  await expect(page.getByLabel("Password")).toBeFocused();
  await page.getByLabel("Password").fill("wrong");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("alert")).toContainText("Wrong name or password");
  await page.getByLabel("Password").fill("partridge-42");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { name: "Fleet", level: 1 })).toBeVisible();
  await expect(page.getByRole("link", { name: "aurora" }).first()).toBeVisible();
});

test("the theme survives a reload", async ({ page, enter }) => {
  await enter("/");
  await page.getByRole("button", { name: /admin/ }).click();
  await page.getByRole("menuitem", { name: "Dark" }).click();
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
  await page.reload();
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
});
