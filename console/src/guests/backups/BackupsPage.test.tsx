import { expect, testWith } from "~/test/app";

const test = testWith("guests");

const PAGE = "/clusters/self/backups";
const NIGHTLY = { name: "nightly", to: "/mnt/nightly", passphrase: "correct horse", shared: true };

test("instances are backed up, and a deleted one is restored", async ({
  page,
  enter,
  network,
  cluster,
}) => {
  await cluster.api("POST", "backup-repositories", NIGHTLY);
  await cluster.api("POST", "backup-repositories/nightly/backups", {});
  await cluster.advance(1000);
  await cluster.api("DELETE", "instances/builder?destroyData=true");
  await enter(PAGE);
  await page
    .getByRole("region", { name: "nightly" })
    .getByRole("button", { name: "Back up now" })
    .click();
  await page.getByRole("button", { name: "Done" }).click();
  await expect(page.getByRole("row", { name: /^database/ })).toHaveCount(2);
  await page
    .getByRole("row", { name: /^builder/ })
    .getByRole("button", { name: /^Restore \w+$/ })
    .click();
  await page.getByRole("button", { name: "Restore", exact: true }).click();
  await page.getByRole("button", { name: "Done" }).click();
  expect(network.bodies("POST").at(-1)).toEqual({ name: "builder" });
  expect(await cluster.api("GET", "instances/builder")).toMatchObject({ running: true });
});

test("a repository is scheduled, removed and added", async ({ page, enter, cluster }) => {
  await cluster.api("POST", "backup-repositories", NIGHTLY);
  await enter(PAGE);
  const card = page.getByRole("region", { name: "nightly" });
  await card.getByRole("button", { name: "Schedule…" }).click();
  await page.getByLabel("Hours between backups").fill("6");
  await page.getByLabel("Hours between verifications").fill("168");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText(/every 6 h.* Verifies all data every 168 h/)).toBeVisible();
  await page.getByRole("button", { name: "Remove…" }).click();
  await page.getByRole("button", { name: "Remove repository" }).click();
  await expect(card).toBeHidden();
  await page.getByRole("button", { name: "Add repository" }).click();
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

test("an instance and a volume are restored in place", async ({
  page,
  enter,
  network,
  cluster,
}) => {
  await cluster.api("POST", "backup-repositories", NIGHTLY);
  const saved = { savedAt: "2026-01-02T03:04:05Z", diskBytes: 1 };
  const items = [
    { ...saved, id: "b1", type: "container", name: "builder" },
    { ...saved, id: "b2", type: "volume", name: "pages" },
  ];
  network.answer = async (path, init) =>
    path.includes("nightly/contents") ? Response.json({ items }) : network.api(path, init);
  await enter(PAGE);
  await page.getByRole("button", { name: "Restore b1 in place" }).click();
  await page.getByRole("button", { name: "Restore", exact: true }).click();
  await expect(page.getByText(/There is no backup of an instance/)).toBeVisible();
  expect(network.bodies("POST").at(-1)).toEqual({ repository: "nightly", backup: "b1" });

  await page.getByRole("button", { name: "Cancel" }).click();
  await page.getByRole("button", { name: "Restore b2" }).click();
  await page.getByLabel("Restore in place").click();
  await page.getByRole("button", { name: "Restore", exact: true }).click();
  await expect(page.getByRole("alert")).toBeVisible();
  expect(network.requests.at(-1)?.path).toMatch(/volumes\/pages:restore$/);
  expect(network.bodies("POST").at(-1)).toEqual({
    repository: "nightly",
    backup: "b2",
    inPlace: true,
  });
});

test("a second destination is set and removed", async ({ page, enter, cluster }) => {
  await cluster.api("PATCH", "backups", {
    to: "/mnt/a",
    passphrase: "correct horse battery",
    everyHours: 0,
  });
  await enter(PAGE);
  const card = page.getByRole("region", { name: "Backups of the cluster" });
  for (const to of ["/mnt/b", ""]) {
    await card.getByRole("button", { name: "Second destination…" }).click();
    await page.getByRole("textbox", { name: /^Destination/ }).fill(to);
    await page.getByRole("button", { name: "Save" }).click();
    await expect(card.getByText("/mnt/b")).toHaveCount(to === "" ? 0 : 1);
  }
});
