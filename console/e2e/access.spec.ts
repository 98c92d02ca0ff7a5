import { PHONE, WIDE } from "../playwright.browser";
import { joinCommand } from "../simulated/joins";
import { check, checkThemes } from "./axe";
import { sideways } from "./page";
import { choose, dialogOf, expect, expectToast, test } from "./app";

test.use({ seed: "busy" });

const PAGES = [
  "/",
  "/clusters/self",
  "/clusters/self?view=list",
  "/clusters/self/servers",
  "/clusters/self/servers/fra-2",
  "/clusters/self/inbounds",
  "/clusters/self/routes",
  "/clusters/self/users",
  "/clusters/self/users/chen.wei",
  "/clusters/self/plans",
  "/clusters/self/firewall",
  "/clusters/self/operations",
  "/clusters/self/notifications",
  "/clusters/self/trash",
  "/settings",
  "/settings/cluster",
  "/settings/subscriptions",
  "/settings/administrators",
  "/settings/tokens",
  "/settings/join-strings",
  "/settings/audit",
  "/clusters/self?dialog=connect",
  "/clusters/self?dialog=join",
  "/clusters/self/users?dialog=new-user",
  "/clusters/self/inbounds?dialog=new-inbound",
];

test("every page passes axe in both themes and fits a phone", async ({ page, enter, cluster }) => {
  test.setTimeout(900_000);
  await cluster.pace(false);
  await page.goto("/");
  await expect(page.getByLabel("Password")).toBeVisible();
  await checkThemes(page, "log in");
  // Controls are larger on a touch screen; Playwright can set that only for a new context.
  const devtools = await page.context().newCDPSession(page);
  const emulatePhone = async (enabled: boolean) => {
    await devtools.send("Emulation.setTouchEmulationEnabled", { enabled });
    await page.setViewportSize(enabled ? PHONE : WIDE);
    await page.waitForFunction((on) => matchMedia("(pointer: coarse)").matches === on, enabled);
  };
  for (const path of PAGES) {
    await enter(path);
    await expect(dialogOf(page)).toHaveCount(path.includes("dialog=") ? 1 : 0);
    await expect(page.getByRole("status", { name: "Loading", includeHidden: true })).toHaveCount(0);
    await checkThemes(page, path);
    await emulatePhone(true);
    // On a phone a list replaces the map.
    await expect(page.locator(".react-flow")).toHaveCount(0);
    expect.soft(await page.evaluate(sideways), path).toBe(0);
    await emulatePhone(false);
  }
});

test("machines that ask to join pass axe in both themes", async ({ page, enter, cluster }) => {
  await enter("/clusters/self?dialog=join");
  await choose(page, "Uses", "Up to 5 machines");
  await page.getByRole("switch", { name: "Require approval for each machine" }).click();
  await page.getByRole("button", { name: "Create command" }).click();
  const command = await page.getByText(/echo covey1-/).textContent();
  await joinCommand(cluster, command, "node-9", "192.0.2.210")();
  await joinCommand(cluster, command, "", "192.0.2.211")();
  await page.getByRole("button", { name: "Reject Machine at 192.0.2.211" }).click();
  await expect(page.getByText("Rejected by admin.")).toBeVisible();
  await checkThemes(page, "dialog");
  await page.goto("/settings/join-strings");
  await expect(page.getByRole("button", { name: "Approve node-9" })).toBeVisible();
  await checkThemes(page, "join strings");
});

test("open panels and menus pass axe", async ({ page, enter }) => {
  await enter("/clusters/self");
  await page.getByRole("button", { name: "waw-1", exact: true }).click();
  await expect(page.getByRole("complementary")).toBeVisible();
  await check(page, "inspector");
  await page.getByRole("button", { name: "Actions for London" }).click();
  await expect(page.getByRole("menu")).toBeVisible();
  await check(page, "menu");
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: /^Notifications/ }).click();
  await checkThemes(page, "notifications");
  await page.keyboard.press("Escape");
  await expect(dialogOf(page)).toBeHidden();
  await page.keyboard.press("Control+k");
  await expect(page.getByRole("combobox", { name: "Search" })).toBeFocused();
  await page.keyboard.type("fra");
  await expect(dialogOf(page).getByRole("status")).toContainText("results");
  await checkThemes(page, "search");
});

test.describe("a phone", () => {
  test.use({ viewport: PHONE, hasTouch: true });

  test("reaches a page by the menu", async ({ page, enter }) => {
    await enter("/");
    await page.getByRole("button", { name: "Menu" }).click();
    await dialogOf(page).getByRole("link", { name: "Users" }).click();
    await expect(page.getByRole("heading", { name: "Users", level: 1 })).toBeVisible();
    await expect(dialogOf(page)).toBeHidden();
  });

  test("moves an inbound by its menu", async ({ page, enter }) => {
    await enter("/clusters/self");
    await page.getByRole("button", { name: "Actions for Paris" }).tap();
    await page.getByRole("menuitem", { name: "United Kingdom" }).tap();
    await expectToast(page, "Paris now serves United Kingdom");
  });
});

test("a user can be edited with the keyboard alone, starting at the login", async ({ page }) => {
  await page.goto("/clusters/self/users?q=amelie");
  await page.getByLabel("Password").fill("partridge-42");
  await page.keyboard.press("Enter");
  const name = page.getByRole("link", { name: "amelie.laurent", exact: true });
  await expect(name).toBeVisible();
  await page.keyboard.press("Tab");
  await expect(page.getByRole("link", { name: "Skip to content" })).toBeFocused();
  await page.keyboard.press("Enter");
  const edit = page.getByRole("button", { name: "Edit…" });
  for (const target of [name, edit]) {
    await expect(target).toBeVisible();
    for (
      let i = 0;
      i < 30 && !(await target.evaluate((e) => e === document.activeElement));
      i += 1
    ) {
      await page.keyboard.press("Tab");
    }
    await page.keyboard.press("Enter");
  }
  await expect(dialogOf(page).getByLabel("Name")).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(dialogOf(page)).toBeHidden();
  await expect(edit).toBeFocused();
});

test("a page that cannot be fetched offers a reload", async ({ page, enter }) => {
  await enter("/");
  // React reports the error that the page then shows.
  page.removeAllListeners("console");
  await page.route("**/assets/UsersPage-*", (route) => route.abort());
  await page
    .getByRole("navigation")
    .getByRole("link", { name: /^Users/ })
    .click();
  await expect(page.getByText("This page could not be shown")).toBeVisible();
  await page.unrouteAll();
  await page.getByRole("button", { name: "Reload" }).click();
  await expect(page.getByRole("table", { name: "Users" })).toBeVisible();
});
