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

test("a Trojan inbound is created and its route gets a fallback", async ({ page, enter }) => {
  await enter("/clusters/self/inbounds");
  await page.getByRole("button", { name: "New inbound" }).click();
  await page.getByLabel("Name").fill("Troy");
  await choose(page, "Protocol and transport", "Trojan");
  await page.getByRole("button", { name: "Create inbound" }).click();
  await expect(page.getByText("is required for TLS")).toBeVisible();
  await page.getByLabel("Domain", { exact: true }).fill("vpn.example.org");
  await page.getByText("Another certificate").click();
  await page.getByRole("switch", { name: "Self-signed" }).click();
  await page.getByRole("button", { name: "Create inbound" }).click();
  await expect(row(page, "Troy")).toContainText("Trojan + TLS");

  const route = await row(page, "Troy").locator("[data-label=Route]").innerText();
  await page.goto("/clusters/self/routes");
  await page.getByRole("button", { name: `Actions for ${route}` }).click();
  await page.getByRole("menuitem", { name: "Add a fallback" }).click();
  await choose(page, "Protocol and transport", "Shadowsocks");
  await page.getByRole("button", { name: "Add fallback" }).click();
  await expect(page.getByText("Frankfurt 1 (shadowsocks)")).toBeVisible();
});
