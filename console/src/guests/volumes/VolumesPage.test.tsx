import { type Page, choose, dialogOf, expect, testWith } from "~/test/app";
import { Guests } from "../../../simulated/guests";

const test = testWith("guests");

const LIST = "/clusters/self/volumes";

async function act(page: Page, volume: string, entry: string): Promise<void> {
  await page.getByRole("button", { name: `Actions for ${volume}` }).click();
  await page.getByRole("menuitem", { name: entry }).click();
}

test("a volume is grown, attached, detached and deleted", async ({ page, enter, cluster }) => {
  await enter(`${LIST}?dialog=new-volume`);
  await page.getByLabel("Name").fill("logs");
  await page.getByLabel("Size").fill("10G");
  await page.getByRole("button", { name: "Create volume" }).click();
  const logs = page.getByRole("row", { name: "logs" });
  await act(page, "logs", "Resize…");
  await page.getByLabel("New size").fill("1G");
  await page.getByRole("button", { name: "Resize volume" }).click();
  await expect(page.getByLabel("New size")).toHaveAccessibleDescription(/at least 10240 MiB/);
  await page.getByLabel("New size").fill("20G");
  await page.getByRole("button", { name: "Resize volume" }).click();
  await expect(logs).toContainText("20 GiB");
  await act(page, "logs", "Resize…");
  await page.getByLabel("New size").fill("");
  await page.getByRole("button", { name: "Resize volume" }).click();
  await expect(logs).toContainText("Grows by itself");
  await act(page, "logs", "Attach…");
  await choose(page, "Instance", "wiki");
  await page.getByLabel("Mount point").fill("/var/log");
  await page.getByRole("button", { name: "Attach volume" }).click();
  await expect(logs).toContainText("/var/log");
  await act(page, "logs", "Detach…");
  await page.getByRole("button", { name: "Detach volume" }).click();
  await expect(dialogOf(page)).toContainText("is running and has the volume mounted");
  await cluster.api("PATCH", "instances/wiki", { running: false });
  await cluster.advance(3000);
  await page.getByRole("button", { name: "Detach volume" }).click();
  await act(page, "logs", "Delete");
  await expect(logs).toHaveCount(0);
});

test("replicas show their age, before and after a failover", async ({
  page,
  enter,
  network,
  cluster,
}) => {
  const guests = new Guests(cluster);
  await guests.recordFailover("database-root", 4);
  await guests.replicate("uploads", "fra-2", 130);
  await enter(LIST);
  const uploads = page.getByRole("row", { name: /^uploads/ });
  await expect(page.getByRole("row", { name: "database-root" })).toContainText("was 4 min old");
  await expect(uploads).toContainText("overdue");
  await act(page, "uploads", "Replicate now");
  await page.getByRole("button", { name: "Done" }).click();
  await expect(uploads).not.toContainText("overdue");
  await act(page, "scratch", "Replication…");
  await choose(page, "Replicate to", "ams-2");
  await page.getByLabel("Interval").fill("10");
  await page.getByRole("button", { name: "Save" }).click();
  expect(network.bodies("PATCH")).toEqual([{ replicateTo: "ams-2", replicateEverySeconds: 10 }]);
  await expect(page.getByRole("row", { name: "scratch" })).toContainText("no complete copy yet");
});

test("a volume whose replica's worker is removed is degraded", async ({ page, enter, cluster }) => {
  await cluster.api("DELETE", "instances/builder");
  await cluster.api("POST", "trash:empty", { forever: true });
  await cluster.advance(30_000);
  await cluster.api("PATCH", "volumes/uploads", { replicateTo: "lon-1" });
  await cluster.api("DELETE", "nodes/lon-1");
  await cluster.advance(3000);
  await enter(LIST);
  const uploads = page.getByRole("row", { name: /^uploads/ });
  await expect(uploads).toContainText("Degraded");
  await expect(uploads).toContainText("Its replica's worker was removed");
  await page.getByRole("button", { name: /^Notifications/ }).click();
  await expect(page.getByRole("link", { name: "Volume 'uploads' is degraded." })).toBeVisible();
  // The removed node's agent logs this as an error.
  await cluster.control("take-errors");
});

test("a snapshot is taken, rolled back to and deleted", async ({ page, enter }) => {
  await enter(`${LIST}/database-root`);
  const inUse = page.getByRole("button", { name: "Roll back to installed" });
  await expect(inUse).toHaveAccessibleDescription(/Stop database first/);
  await enter(`${LIST}/scratch`);
  await page.getByRole("button", { name: "Take a snapshot" }).click();
  await page.getByLabel("Name").fill("clean");
  await page.getByRole("button", { name: "Take snapshot" }).click();
  await page.getByRole("button", { name: "Done" }).click();
  await page.getByRole("button", { name: "Roll back to clean" }).click();
  await expect(dialogOf(page)).toContainText("goes to the trash");
  await page.getByRole("button", { name: "Roll back", exact: true }).click();
  await page.getByRole("button", { name: "Done" }).click();
  await page.getByRole("button", { name: "Delete clean" }).click();
  await page.getByRole("button", { name: "Delete snapshot" }).click();
  await page.getByRole("button", { name: "Done" }).click();
  await expect(page.getByText("There is none yet.")).toBeVisible();
});

test("an instance's page takes a snapshot of all its volumes", async ({ page, enter }) => {
  await enter(LIST.replace("volumes", "instances/database"));
  await page.getByRole("button", { name: "Take a snapshot" }).click();
  await page.getByLabel("Name").fill("all");
  await page.getByRole("button", { name: "Take snapshot" }).click();
  await page.getByRole("button", { name: "Done" }).click();
  await expect(page.getByRole("row", { name: /^all/ })).toContainText("database-root");
});

test("a pool is created on the chosen workers and extended", async ({ page, enter }) => {
  await enter("/clusters/self/volumes");
  await page.getByRole("button", { name: "New pool" }).click();
  await page.getByLabel("Name").fill("thin");
  await choose(page, "Type", "LVM thin");
  await page.getByLabel("Volume group and thin pool").fill("pve/data");
  await page.getByLabel("fra-2").click();
  await page.getByRole("button", { name: "Create pool" }).click();
  await page.getByRole("button", { name: "Done" }).click();
  const thin = page.getByRole("row", { name: /^thin/ });
  await expect(thin).not.toContainText("lon-1");
  await thin.getByRole("button", { name: "Add workers" }).click();
  await page.getByRole("button", { name: "Done" }).click();
  await expect(thin).toContainText("lon-1");
});
