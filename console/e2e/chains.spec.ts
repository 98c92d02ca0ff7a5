import { choose, expect, row, test } from "./app";

test("a chain is built, drawn, guarded and withdrawn with a hop", async ({
  page,
  enter,
  cluster,
}) => {
  await enter("/clusters/self/inbounds");
  await page.getByRole("button", { name: "Actions for London" }).click();
  await page.getByRole("menuitem", { name: "Edit…" }).click();
  await page.getByRole("button", { name: "Add a hop" }).click();
  await choose(page, "Hop 2, the exit", "fra-1");
  await page.getByRole("button", { name: "Add a hop" }).click();
  await choose(page, "Hop 3, the exit", "fra-2");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(row(page, "London")).toContainText("→ fra-1 → fra-2");

  await page.getByRole("button", { name: "Actions for London" }).click();
  await page.getByRole("menuitem", { name: "Abuse controls…" }).click();
  await choose(page, "Connection log", "3 days");
  await page.getByLabel("Blocked ports").fill("90-80");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByLabel("Blocked ports")).toHaveAccessibleDescription(/ascending ranges/);
  await page.getByLabel("Blocked ports").fill("23, 80-90");
  await page.getByRole("button", { name: "Save" }).click();

  await page.getByRole("button", { name: "Actions for London" }).click();
  await page.getByRole("menuitem", { name: "Search the connection log…" }).click();
  await page.getByLabel("Destination").fill("203.0.113.9:22");
  await page.getByLabel("Time (UTC)").fill("2999-01-01T12:00");
  await page.getByRole("button", { name: "Search", exact: true }).click();
  await expect(page.getByLabel("Time (UTC)")).toHaveAccessibleDescription(/in the future/);

  await page.goto("/clusters/self");
  await expect(page.locator(".react-flow__edge-hop")).toHaveCount(2);
  await page.getByRole("button", { name: "Exit of London" }).click();
  await expect(page.getByText("25, 23, 80-90")).toBeVisible();
  await cluster.api("POST", "nodes/fra-1:drain");
  await expect(page.getByText("Hop 2 ('fra-1'): Its worker is out of service.")).toBeVisible();

  // From afar, cards hide their rows, and the lines must still meet them.
  await page.setViewportSize({ width: 1280, height: 270 });
  await page.goto("/clusters/self");
  await expect(page.locator("[data-far]")).toBeVisible();
  const card = await page.locator(".react-flow__node-worker").first().boundingBox();
  const line = page.locator(".react-flow__edge-line").first();
  await expect.poll(async () => (await line.boundingBox())?.x).toBeGreaterThan(card?.x ?? NaN);
});
