import { choose, edit, expect, row, test } from "~/test/app";

test("a route is created, renamed and deleted", async ({ page, enter }) => {
  await enter("/clusters/self/routes");
  await page.getByRole("button", { name: "New route" }).click();
  await page.getByLabel("Name").fill("Asia");
  await choose(page, "Balancing", "Round-robin");
  await page.getByRole("button", { name: "Create route" }).click();
  await expect(row(page, "Asia")).toContainText("Empty: users do not see it");
  await edit(page, "Asia");
  await page.getByLabel("Name").fill("Far East");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(row(page, "Far East")).toBeVisible();
  await page.getByRole("button", { name: "Actions for Far East" }).click();
  await page.getByRole("menuitem", { name: "Delete…" }).click();
  await page.getByRole("button", { name: "Delete route" }).click();
  await expect(row(page, "Far East")).toHaveCount(0);
});

test("a conflicting edit can be saved without losing the other change", async ({
  page,
  enter,
  cluster,
}) => {
  await enter("/clusters/self/routes");
  await edit(page, "Europe");
  await choose(page, "Balancing", "Round-robin");
  await cluster.api("PATCH", "routes/Europe", { name: "Old World" });
  await expect(page.getByText("Edit Old World")).toBeVisible();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("Somebody changed it meanwhile.")).toBeVisible();
  await page.getByRole("button", { name: "Save mine anyway" }).click();
  await expect(row(page, "Old World")).toContainText("Round-robin");
});

test("a split list is created, edited and used by a route", async ({ page, enter }) => {
  await enter("/clusters/self/routes");
  await page.getByRole("button", { name: "New split list" }).click();
  await page.getByLabel("Name").fill("Banks");
  await page.getByLabel("Domains").fill("https://bank.example/");
  await page.getByRole("button", { name: "Create list" }).click();
  await expect(page.getByLabel("Domains")).toHaveAccessibleDescription(/such as example.org/);
  await page.getByLabel("Domains").fill("bank.example");
  await page.getByRole("button", { name: "Create list" }).click();
  await page.getByRole("button", { name: "Edit Banks", exact: true }).click();
  await page.getByLabel("Networks").fill("11.0.0.0/8, 12.0.0.1");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(row(page, "Banks")).toContainText("3");
  await edit(page, "Europe");
  await choose(page, "Through the VPN", "All but a list");
  await expect(page.getByText("Not every app obeys this.")).toBeVisible();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(row(page, "Europe")).toContainText("All but Banks");
  await page.getByRole("button", { name: "Remove Banks" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Remove", exact: true }).click();
  await expect(page.getByText("is in use by 'Europe'").first()).toBeVisible();
});
