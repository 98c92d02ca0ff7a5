import { type Page, dialogOf, expect, test } from "~/test/harness";

const open = (page: Page, name: string) =>
  page.getByRole("button", { name, exact: true }).first().click();

test("the management moves to a worker when the code is given", async ({ page, enter }) => {
  await enter("/clusters/self?view=list");
  await open(page, "par-1");
  await page.getByRole("button", { name: "Make this the master…" }).click();
  await expect(dialogOf(page)).toContainText("becomes a worker");
  await page.getByRole("button", { name: "Request the code" }).click();
  await expect(page).toHaveURL(/dialog=operation/);
  const code = dialogOf(page).getByLabel("Code");
  await code.fill("00000000");
  await page.getByRole("button", { name: "Begin" }).click();
  await expect(dialogOf(page)).toContainText("4 more times");
  await code.fill("12345678");
  await page.getByRole("button", { name: "Begin" }).click();
  await expect(dialogOf(page)).toContainText("the code was given");
  await expect(code).toBeHidden();
});

test("a worker is added to the masters and made a worker again", async ({ page, enter }) => {
  await enter("/clusters/self?view=list");
  await open(page, "par-1");
  await page.getByRole("button", { name: "Add it to the masters" }).click();
  await expect(page.getByText("par-1 becomes a master").first()).toBeVisible();
  await page.getByRole("button", { name: "Make it a worker…" }).click();
  await expect(dialogOf(page)).toContainText("copy of the database");
  await page.getByRole("button", { name: "Make it a worker", exact: true }).click();
  await expect(page.getByText("par-1 becomes a worker").first()).toBeVisible();
});

test("no master goes unnoticed where the cluster survives less", async ({ page, enter }) => {
  await enter("/clusters/self?view=list");
  await open(page, "ams-1");
  await page.getByRole("button", { name: "Make it a worker…" }).click();
  const does = dialogOf(page).getByRole("button", { name: "Make it a worker", exact: true });
  await expect(dialogOf(page)).toContainText("it may lose 0 more instead of 1");
  await expect(does).toHaveAttribute("aria-disabled", "true");
  await dialogOf(page).getByRole("switch").click();
  await does.click();
  await expect(page.getByText("ams-1 becomes a worker").first()).toBeVisible();
});
