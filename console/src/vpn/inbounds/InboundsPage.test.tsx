import { dialogOf, edit, expect, row, test } from "~/test/app";

test("a taken port is refused beside its field", async ({ page, enter }) => {
  await enter("/clusters/self/inbounds");
  await edit(page, "Frankfurt TV");
  await page.getByLabel("Port").fill("443");
  // Inbounds with different sites can share a port.
  await page.getByLabel("Masquerade site").fill("www.heise.de");
  await expect(page.getByText("lose this server until their app")).toBeVisible();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByLabel("Port")).toHaveAccessibleDescription(
    /in use by inbound 'Frankfurt 2'/,
  );
});

test("an inbound that fails its probes is shown as unreachable", async ({
  page,
  enter,
  cluster,
}) => {
  const london = await cluster.api("GET", "inbounds/London");
  await cluster.control("unreachable", { inbound: london.id });
  await enter("/clusters/self/inbounds");
  await expect(row(page, "London")).toContainText("Unreachable from your servers");
});

test("deleting a route's last inbound warns that the route becomes empty", async ({
  page,
  enter,
}) => {
  await enter("/clusters/self/inbounds");
  await page.getByRole("button", { name: "Actions for London" }).click();
  await page.getByRole("menuitem", { name: "Delete…" }).click();
  await expect(dialogOf(page)).toContainText("Route 'United Kingdom' becomes empty");
  await page.getByRole("button", { name: "Delete inbound" }).click();
  await expect(row(page, "London")).toHaveCount(0);
});
