import { choose, expect, row, test } from "./app";

test("an inbound is created and turns active", async ({ page, enter, cluster }) => {
  await cluster.pace(false);
  await enter("/clusters/self/inbounds");
  await page.getByRole("button", { name: "New inbound" }).click();
  await page.getByLabel("Name").fill("Frankfurt 3");
  await choose(page, "Server", "fra-1");
  await expect(page.getByText("203.0.113.10:8446")).toBeVisible();
  await page.getByLabel("Masquerade site").fill("old.example.org");
  await page.getByRole("button", { name: "Create inbound" }).click();
  await expect(page.getByText("does not support TLS 1.3")).toBeVisible();
  await page.getByRole("button", { name: "Use it anyway" }).click();
  await expect(row(page, "Frankfurt 3")).toContainText("Pending");
  await cluster.pace(true);
  await expect(row(page, "Frankfurt 3")).toContainText("Active");
});
