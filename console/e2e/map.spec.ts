import { drag } from "./page";
import { type Page, expect, expectToast, test } from "./app";

const route = (page: Page, name: string) =>
  page.locator(".react-flow__node-route").filter({ hasText: name });

test("shows masters, workers with inbounds, and routes, and updates them live", async ({
  page,
  enter,
  cluster,
}) => {
  await enter("/clusters/self");
  await expect(page.locator(".react-flow__node-master")).toHaveCount(3);
  await expect(page.locator(".react-flow__node-worker")).toHaveCount(6);
  await expect(page.locator(".react-flow__node-route")).toHaveCount(3);
  await expect(page.getByText("6 ready")).toBeVisible();
  const line = await page.locator(".react-flow__edge-line").first().elementHandle();
  await cluster.lose("lon-1");
  await expect(page.getByText("5 of 6 ready")).toBeVisible();
  const london = page.locator(".react-flow__node-worker").filter({ hasText: "lon-1" });
  await expect(london).toContainText("Lost");
  await expect(route(page, "United Kingdom")).toContainText("0 of 1 inbound live");
  // An update that removes the lines for a moment has also lost the handles that a drag needs.
  expect(await line?.evaluate((drawn) => drawn.isConnected)).toBe(true);
});

test("an inbound is dragged to another route, and out of all routes", async ({ page, enter }) => {
  await enter("/clusters/self");
  await expect(route(page, "Europe")).toContainText("3 of 4 inbounds live");
  await drag(page, "Frankfurt 1", ".react-flow__node-route:has-text('Streaming')");
  await expectToast(page, "Frankfurt 1 now serves Streaming");
  await expect(route(page, "Streaming")).toContainText("3 inbounds");
  await expect(route(page, "Europe")).toContainText("2 of 3 inbounds live");
  await drag(page, "Frankfurt 1", ".react-flow__node-loose");
  await expect(page.getByText("2 in no route")).toBeVisible();
});

test("an inbound can be moved with the keyboard", async ({ page, enter }) => {
  await enter("/clusters/self");
  await page.getByRole("button", { name: "Actions for Paris" }).focus();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("menuitem", { name: "Europe" })).toBeFocused();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await expectToast(page, "Paris now serves Streaming");
});

test("a refused move is reverted and shows the reason", async ({ page, enter }) => {
  await enter("/clusters/self");
  const problem = { status: 423, code: "locked", detail: "A swap is running. Wait for it." };
  await page.route(
    "**/v1/clusters/self/inbounds/*",
    (request) => request.fulfill({ status: 423, json: problem }),
    { times: 1 },
  );
  await drag(page, "London", ".react-flow__node-route:has-text('Streaming')");
  await expectToast(page, "London was not moved");
  await expectToast(page, "A swap is running");
  await expect(route(page, "United Kingdom")).toContainText("1 inbound");
});

test("the inspector is kept in the URL and its actions work", async ({ page, enter }) => {
  await enter("/clusters/self");
  await page.getByRole("button", { name: "fra-2", exact: true }).click();
  const panel = page.getByRole("complementary", { name: "Server" });
  await expect(panel).toContainText("203.0.113.12");
  await expect(page).toHaveURL(/inspect=node/);
  await page.reload();
  await expect(panel.getByRole("heading", { name: "fra-2" })).toBeVisible();
  await panel.getByRole("button", { name: "Drain" }).click();
  await expect(panel.getByText("Drained: connected users stay")).toBeVisible();
  await panel.getByRole("button", { name: "Resume" }).click();
  await expect(panel.getByRole("button", { name: "Drain" })).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(panel).toBeHidden();
});

test("an unavailable action is disabled with a reason", async ({ page, enter }) => {
  await enter("/clusters/self");
  await page.getByRole("button", { name: "fra-1", exact: true }).first().click();
  const button = page.getByRole("button", { name: "Make this the master…" });
  await expect(button).toHaveAttribute("aria-disabled", "true");
  await expect(button).toHaveAccessibleDescription(/is the active master already/);
  await button.hover();
  await expect(page.getByText("is the active master already").last()).toBeVisible();
});

test.describe("a hundred workers", () => {
  test.use({ seed: "manyNodes" });

  test("are all on the map after zooming in and out", async ({ page, enter, cluster }) => {
    // A slow machine cannot render the metrics as fast as they arrive.
    await cluster.pace(false);
    await enter("/clusters/self");
    await expect(page.getByText("106 ready")).toBeVisible();
    await page.getByRole("button", { name: "Zoom in" }).click();
    await page.getByRole("button", { name: "Show all" }).click();
    await expect(page.getByRole("button", { name: "wrk-100", exact: true })).toBeVisible();
  });
});
