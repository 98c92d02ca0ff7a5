import { describe } from "vitest";
import { type Page, dialogOf, expect, test } from "~/test/app";

const route = (page: Page, name: string) =>
  page.locator(".react-flow__node-route").filter({ hasText: name });

test("a standby becomes the active master", async ({ page, enter }) => {
  await enter("/clusters/self");
  await page.getByRole("button", { name: "hel-1", exact: true }).click();
  await page.getByRole("button", { name: "Make this the master…" }).click();
  await expect(page.getByText("Users are not affected")).toBeVisible();
  await page.getByRole("button", { name: "Make hel-1 the master" }).click();
  const card = page.locator(".react-flow__node-master").filter({ hasText: "hel-1" });
  await expect(card).toContainText("Active master");
});

test("removing a server first shows its effects", async ({ page, enter, cluster }) => {
  await enter("/clusters/self");
  await page.getByRole("button", { name: "lon-1", exact: true }).click();
  await page.getByRole("button", { name: "Remove…" }).click();
  const dialog = dialogOf(page);
  await expect(dialog).toContainText("Route 'United Kingdom' becomes empty");
  await expect(dialog.getByRole("button", { name: "Keep it" })).toBeFocused();
  await dialog.getByRole("button", { name: "Remove server" }).click();
  await expect(page.locator(".react-flow__node-worker")).toHaveCount(5);
  await expect(route(page, "United Kingdom")).toContainText("Empty");
  // The removed node's agent logs this as an error.
  expect(await cluster.control("take-errors")).toEqual([expect.stringContaining("was removed")]);
});

test("a compromised server is removed with an operation", async ({ page, enter, cluster }) => {
  await enter("/clusters/self");
  await page.getByRole("button", { name: "lon-1", exact: true }).click();
  await page.getByRole("button", { name: "Remove…" }).click();
  const dialog = dialogOf(page);
  await page.getByLabel("It is compromised").click();
  await expect(dialog).toContainText("subscription URLs that apps sent to it");
  await dialog.getByRole("button", { name: "Remove server" }).click();
  await expect(page.locator(".react-flow__node-worker")).toHaveCount(5);
  expect(JSON.stringify(await cluster.api("GET", "operations"))).toContain("node-compromised");
  // The removed node's agent logs this as an error.
  expect(await cluster.control("take-errors")).toEqual([expect.stringContaining("was removed")]);
});

test("a server is limited to the VPN", async ({ page, enter, cluster }) => {
  await enter("/clusters/self");
  await page.getByRole("button", { name: "lon-1", exact: true }).click();
  await page.getByRole("button", { name: "Edit…" }).click();
  for (const name of ["VPN", "Instances", "Load balancers"]) {
    await dialogOf(page).getByRole("checkbox", { name }).click();
  }
  await expect(dialogOf(page)).toContainText("Choose at least one.");
  await dialogOf(page).getByRole("checkbox", { name: "VPN" }).click();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("lon-1 is changed")).toBeVisible();
  expect(await cluster.api("GET", "nodes/lon-1")).toMatchObject({ purposes: ["vpn"] });
});

test("server details are edited, and only what was changed is sent", async ({
  page,
  enter,
  network,
}) => {
  await enter("/clusters/self");
  await page.getByRole("button", { name: "fra-2", exact: true }).click();
  await page.getByRole("button", { name: "Edit…" }).click();
  await page.getByLabel("Load coefficient").fill("two");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("A number from 0 to 1000")).toBeVisible();
  await page.getByLabel("Load coefficient").fill("2");
  await page.getByLabel("Stands in for a master lost for").fill("10m");
  await page.getByRole("button", { name: "Save" }).click();
  expect(network.bodies("PATCH")).toEqual([{ coefficientMilli: 2000, standInSeconds: 600 }]);
  await expect(page.getByRole("complementary")).toContainText("2.0");
  await expect(page.getByRole("complementary")).toContainText("after 10m");
});

describe("an empty cluster", () => {
  test.override({ seed: "empty" });

  test("says what to do first", async ({ page, enter }) => {
    await enter("/clusters/self");
    await expect(page.getByText("Nobody can connect yet.")).toBeVisible();
    await page.getByRole("button", { name: "New inbound" }).first().click();
    await expect(dialogOf(page)).toContainText("New inbound");
  });
});
