import { type Page, expect, test } from "@playwright/test";
import { dialogOf } from "../page";
import { inSession, openSession } from "../session";
import { requireEnv } from "./environment";

// HealthTest prepares the cluster for one test at a time, and names that test.
const MAP = "/clusters/self";

function scenario(title: string, run: (page: Page) => Promise<void>): void {
  if (title.includes(requireEnv("COVEY_TEST"))) {
    test(title, async ({ page }) => {
      await openSession(page, { name: "tester", password: requireEnv("COVEY_PASSWORD") });
      await run(page);
    });
  }
}

const shoot = (page: Page, name: string) =>
  page.screenshot({ path: test.info().outputPath(`${name}.png`) });
const bell = (page: Page) => page.getByRole("button", { name: /^Notifications/ });

scenario("the map lists the faults", async (page) => {
  await page.goto(MAP);
  await expect(page.getByRole("button", { name: "four", exact: true }).first()).toBeVisible();
  const faults = await page.getByRole("region", { name: "Faults" }).allTextContents();
  process.stdout.write(`${faults.join("\n")}\n`);
  await shoot(page, requireEnv("COVEY_SCREENSHOT"));
});

scenario("the panel follows a rolling update", async (page) => {
  await page.goto("/services");
  await page.getByRole("button", { name: "Actions for web" }).click();
  await page.getByRole("menuitem", { name: /^Command, variables/ }).click();
  await page.getByLabel("Environment").fill("COLOR=green");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(dialogOf(page)).toContainText("Update web");
  await page.keyboard.press("Escape");
  await bell(page).click();
  const running = page.getByRole("list", { name: "Running" });
  await expect(running).toContainText("1 of 2 instances updated");
  await shoot(page, "rolling-update");
  await expect(running).toBeHidden();
  await expect(dialogOf(page)).toContainText("Update web succeeded");
});

scenario("a drain with nowhere to go says so, and goes on once there is room", async (page) => {
  await page.goto(MAP);
  await page.getByRole("button", { name: "four", exact: true }).first().click();
  await page.getByRole("button", { name: "Drain" }).click();
  await page.getByRole("button", { name: "Accept the loss" }).click();
  await expect(page.getByText("Still on this node: lonely.")).toBeVisible();
  await shoot(page, "drain");
  const resumed = await page.request.post(
    "/v1/clusters/self/nodes/two:resume",
    await inSession(page),
  );
  expect(resumed.ok()).toBe(true);
  await expect(page.getByText("All that can move has moved.")).toBeVisible();
});

scenario("an unreadable row is announced and given up", async (page) => {
  await page.goto(`${MAP}/users`);
  await expect(page.getByText("Lists may be incomplete.")).toBeVisible();
  await bell(page).click();
  await dialogOf(page).getByRole("link", { name: "Unreadable rows" }).first().click();
  await expect(page.getByRole("row", { name: /boris/ })).toBeVisible();
  await page.getByRole("button", { name: "Delete…" }).click();
  await page.getByRole("button", { name: "Accept the loss" }).click();
  await expect(page.getByText("No row is unreadable.")).toBeVisible();
  await expect(page.getByText("Lists may be incomplete.")).toBeHidden();
});
