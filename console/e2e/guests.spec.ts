import { PHONE } from "../playwright.browser";
import { check, checkThemes } from "./axe";
import { sideways } from "./page";
import { choose, dialogOf, expect, test } from "./app";

test.use({ seed: "guests" });

test("a virtual machine links to its volume, and both pass axe", async ({ page, enter }) => {
  await enter("/clusters/self/instances");
  await expect(page.getByText("Restart needed: CPU, firmware")).toBeVisible();
  await checkThemes(page, "instances");
  await page.getByRole("link", { name: "database" }).click();
  // The list, which has the same menu, stays on screen until the next page's code has loaded.
  await expect(page.getByRole("heading", { name: "database", level: 1 })).toBeVisible();
  await page.getByRole("button", { name: "Actions for database", exact: true }).click();
  await page.getByRole("menuitem", { name: "Edit…" }).click();
  await page.reload();
  await expect(dialogOf(page).getByLabel("Memory")).toHaveValue("8 GiB");
  await check(page, "edit");
  await page.keyboard.press("Escape");
  await expect(dialogOf(page)).toHaveCount(0);
  await check(page, "instance");
  await page.setViewportSize(PHONE);
  expect(await page.evaluate(sideways)).toBe(0);
  await page.getByRole("link", { name: "database-root" }).click();
  await expect(page.getByRole("row", { name: "installed" })).toBeVisible();
  await check(page, "volume");
  expect(await page.evaluate(sideways)).toBe(0);
});

test("a displaced serial console keeps its text and frees the keyboard", async ({
  page,
  enter,
}) => {
  await enter("/clusters/self/instances/database?console=serial");
  const status = page.getByRole("main").getByRole("status");
  const terminal = page.getByRole("group", { name: "Serial terminal" });
  await expect(status).toContainText("Another viewer has taken over");
  await expect(terminal).toContainText("debian login:");
  await terminal.click();
  await page.keyboard.press("Control+]");
  await expect(status).toBeFocused();
  await checkThemes(page, "serial console");
});

test("refusing to destroy data returns to the form that is still open", async ({
  page,
  enter,
  cluster,
}) => {
  await cluster.api("POST", "volumes", { name: "disk", bytes: 2 ** 33, image: "debian-12" });
  await cluster.api("PATCH", "instances/wiki", { running: false });
  await enter("/clusters/self/volumes");
  await page.getByRole("button", { name: "Actions for disk" }).click();
  await page.getByRole("menuitem", { name: "Attach…" }).click();
  await choose(page, "Instance", "wiki");
  await page.getByRole("button", { name: "Attach volume" }).click();
  await page.getByRole("button", { name: "Change nothing" }).click();
  await expect(dialogOf(page)).toContainText("The data is kept");
  await page.getByRole("button", { name: "Attach volume" }).click();
  await page.getByRole("button", { name: "Accept the loss" }).click();
  await expect(page.getByRole("row", { name: /^disk/ })).toContainText("wiki");
});
