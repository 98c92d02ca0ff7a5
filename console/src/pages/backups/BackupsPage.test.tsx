import { expect, guestsTest as test } from "~/test/harness";

const PAGE = "/clusters/self/backups";

test("instances are backed up, and a deleted one is restored", async ({ page, enter, network }) => {
  await enter(PAGE);
  await page.getByRole("button", { name: "Back up now" }).click();
  await page.getByRole("button", { name: "Done" }).click();
  await expect(page.getByRole("row", { name: /^database/ })).toHaveCount(3);
  await page.getByRole("button", { name: "Restore 5e02b7c4d913" }).click();
  await page.getByRole("button", { name: "Restore", exact: true }).click();
  await page.getByRole("button", { name: "Done" }).click();
  expect(network.bodies("POST").at(-1)).toEqual({ name: "forum" });
});

test("a repository is scheduled, removed and added", async ({ page, enter }) => {
  await enter(PAGE);
  await page.getByRole("button", { name: "Schedule…" }).click();
  await page.getByLabel("Hours between backups").fill("6");
  await page.getByLabel("Hours between verifications").fill("168");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText(/every 6 h.* Verifies all data every 168 h/)).toBeVisible();
  await page.getByRole("button", { name: "Remove…" }).click();
  await page.getByRole("button", { name: "Remove repository" }).click();
  await expect(page.getByText("No repository yet")).toBeVisible();
  await page.getByRole("button", { name: "Add repository" }).first().click();
  await page.getByLabel("Name").fill("local");
  await page.getByLabel("Place").fill("/mnt/backups");
  await page.getByLabel("Passphrase").fill("correct horse");
  await page.getByRole("button", { name: "Add", exact: true }).click();
  await expect(page.getByText("There is no backup yet.")).toBeVisible();
});

test("an instance is cloned from its menu", async ({ page, enter, network }) => {
  await enter("/clusters/self/instances");
  await page.getByRole("button", { name: "Actions for database" }).click();
  await page.getByRole("menuitem", { name: "Clone…" }).click();
  await page.getByLabel("Leave it stopped").click();
  await page.getByRole("button", { name: "Clone", exact: true }).click();
  await page.getByRole("button", { name: "Done" }).click();
  expect(network.bodies("POST").at(-1)).toEqual({ name: "database-copy", running: false });
});
