import {
  type Page,
  choose,
  dialogOf,
  emptyTest as test,
  expect,
  test as usualTest,
} from "~/test/app";
import type { Cluster } from "../../../simulated/cluster";
import { joinCommand } from "../../../simulated/joins";

const asking = (page: Page, name: string) =>
  dialogOf(page)
    .getByRole("list", { name: "Machines that ask to join" })
    .getByRole("listitem")
    .filter({ hasText: name });

async function make(page: Page, uses: string): Promise<void> {
  await choose(page, "Uses", uses);
  await page.getByRole("switch", { name: "Require approval for each machine" }).click();
  await page.getByRole("button", { name: "Create command" }).click();
}

/** Runs the dialog's command on a machine, which then waits. Returns its next try. */
async function ask(page: Page, cluster: Cluster, name = "node-9", from = "192.0.2.210") {
  const command = await dialogOf(page)
    .getByText(/echo covey1-/)
    .textContent();
  const retry = joinCommand(cluster, command, name, from);
  expect(await retry()).toBe("approval_awaited");
  return retry;
}

/** Revokes every join string as another client would. */
async function revokeAll(cluster: Cluster): Promise<void> {
  const { items } = await cluster.api<{ items: { id: string }[] }>("GET", "join-strings");
  for (const { id } of items) {
    await cluster.api("DELETE", `join-strings/${id}`);
  }
}

test("a machine waits, shows its key, is approved, and joins", async ({ page, enter, cluster }) => {
  await enter("/clusters/self?dialog=join");
  await page.getByLabel("Allowed source network").fill("192.0.2.0/24");
  await make(page, "1 machine");
  const dialog = dialogOf(page);
  await expect(dialog).toContainText("From 192.0.2.0/24 only.");
  await expect(dialog.getByText("Waiting for the worker to request approval…")).toBeVisible();
  const retry = await ask(page, cluster);
  const machine = asking(page, "node-9");
  await expect(machine).toContainText("Worker, asks from 192.0.2.210");
  await expect(machine.getByText(/^([0-9a-f]{4} ){4}[0-9a-f]{4}$/)).toBeVisible();
  await dialog.getByRole("button", { name: "Approve node-9" }).click();
  await expect(machine).toContainText("Approved by admin.");
  expect(await retry()).toBe("joined");
  const come = dialog.getByRole("list", { name: "Joined nodes" });
  await expect(come).toContainText("Joining");
  await expect(machine).toHaveCount(0);
  await expect(come).toContainText("Ready");
  await come.getByRole("link", { name: "node-9" }).click();
  await expect(dialog).toBeHidden();
  await expect(page).toHaveURL(/inspect=node/);
  await expect(page.getByRole("heading", { name: "node-9" })).toBeVisible();
});

test("the witness role is explained, and a machine joins with it", async ({
  page,
  enter,
  cluster,
}) => {
  await enter("/clusters/self?dialog=join");
  await page.getByRole("combobox", { name: "Role" }).click();
  await expect(page.getByRole("option", { name: /^Witness/ })).toContainText("Only votes");
  await page.getByRole("option", { name: /^Witness/ }).click();
  await make(page, "1 machine");
  const dialog = dialogOf(page);
  const retry = await ask(page, cluster);
  await expect(asking(page, "node-9")).toContainText("Witness, asks from");
  await dialog.getByRole("button", { name: "Approve node-9" }).click();
  expect(await retry()).toBe("joined");
  const come = dialog.getByRole("list", { name: "Joined nodes" });
  await expect(come).toContainText("Ready");
});

test("of two machines, the rejected one does not join", async ({ page, enter, cluster }) => {
  await enter("/clusters/self?dialog=join");
  await make(page, "Up to 5 machines");
  const dialog = dialogOf(page);
  const retry = await ask(page, cluster);
  const retryNameless = await ask(page, cluster, "", "192.0.2.211");
  const nameless = asking(page, "Machine at 192.0.2.211");
  await dialog.getByRole("button", { name: "Reject Machine at 192.0.2.211" }).click();
  await expect(nameless).toContainText("Rejected by admin. Its join command ends");
  expect(await retryNameless()).toBe("join_rejected");
  await dialog.getByRole("button", { name: "Approve node-9" }).click();
  expect(await retry()).toBe("joined");
  const come = dialog.getByRole("list", { name: "Joined nodes" });
  await expect(come.getByRole("listitem")).toHaveText(/node-9.*Ready/);
  await expect(nameless.getByRole("button")).toHaveCount(0);
});

test("a waiting machine appears on the fleet page and is decided in the settings", async ({
  page,
  enter,
  cluster,
}) => {
  await enter("/settings/join-strings");
  await page.getByRole("button", { name: "Join with a command" }).click();
  await make(page, "Up to 5 machines");
  const retry = await ask(page, cluster);
  await ask(page, cluster, "", "192.0.2.211");
  await expect(asking(page, "Machine at 192.0.2.211")).toBeVisible();
  await dialogOf(page).getByRole("button", { name: "Close" }).last().click();
  const row = page.getByRole("row").filter({ hasText: "Worker" });
  await expect(row).toContainText("2 machines wait");
  await expect(row).toContainText("Anywhere");

  await page.getByRole("link", { name: "Fleet", exact: true }).first().click();
  await page.getByRole("link", { name: "node-9 asks to join" }).click();
  await page.getByRole("button", { name: "Approve node-9" }).click();
  await page.getByRole("button", { name: "Reject Machine at 192.0.2.211" }).click();
  await expect(page.getByText("Rejected by admin.")).toBeVisible();
  expect(await retry()).toBe("joined");
  await expect(row).toContainText("Needed");
  await expect(row).toContainText("1 of 5");
});

test("an invalid network is refused beside its field", async ({ page, enter }) => {
  await enter("/clusters/self?dialog=join");
  const network = page.getByLabel("Allowed source network");
  await network.fill("the office");
  await page.getByRole("button", { name: "Create command" }).click();
  await expect(network).toHaveAccessibleDescription(/an address range such as 10\.0\.0\.0\/8/);
  await network.fill("10.77.0.0/24");
  await page.getByRole("button", { name: "Create command" }).click();
  await expect(dialogOf(page)).toContainText("From 10.77.0.0/24 only.");
});

test("a refused decision shows its error beside the machine", async ({
  page,
  enter,
  cluster,
  network,
}) => {
  await enter("/clusters/self?dialog=join");
  await make(page, "1 machine");
  const retry = await ask(page, cluster);
  network.refuseOnce("POST", "/v1/clusters/self/join-strings/", 409, {
    code: "not_waiting",
    detail: "The machine waited too long.",
  });
  await dialogOf(page).getByRole("button", { name: "Approve node-9" }).click();
  await expect(asking(page, "node-9").getByRole("alert")).toContainText(
    "The machine waited too long.",
  );
  await dialogOf(page).getByRole("button", { name: "Approve node-9" }).click();
  expect(await retry()).toBe("joined");
  await expect(dialogOf(page).getByRole("link", { name: "node-9" })).toBeVisible();
});

test("a join string is revoked in the settings", async ({ page, enter, cluster }) => {
  await enter("/clusters/self?dialog=join");
  await make(page, "1 machine");
  await ask(page, cluster);
  await expect(asking(page, "node-9")).toBeVisible();
  await page.goto("/settings/join-strings");
  await page.getByRole("button", { name: "Revoke" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Revoke", exact: true }).click();
  await expect(page.getByText("None is open: nobody can join now.")).toBeVisible();
});

test("the dialog shows that its join string was revoked", async ({ page, enter, cluster }) => {
  await enter("/clusters/self?dialog=join");
  await make(page, "1 machine");
  await ask(page, cluster);
  await expect(asking(page, "node-9")).toBeVisible();
  await revokeAll(cluster);
  await expect(dialogOf(page)).toContainText("This command is revoked");
});

test("a revocation during a disconnect is shown after reconnecting", async ({
  page,
  network,
  enter,
  cluster,
}) => {
  await enter("/clusters/self?dialog=join");
  await make(page, "1 machine");
  await ask(page, cluster);
  await expect(asking(page, "node-9")).toBeVisible();
  network.answer = (path, init) =>
    path.includes("/watch") ? Promise.reject(new TypeError("offline")) : network.api(path, init);
  await cluster.cutStreams();
  await revokeAll(cluster);
  network.answer = network.api;
  await expect(dialogOf(page)).toContainText("This command is revoked");
});

usualTest(
  "without quorum, approving is disabled with a reason",
  async ({ page, enter, cluster }) => {
    await enter("/clusters/self?dialog=join");
    await make(page, "1 machine");
    await ask(page, cluster);
    const approve = dialogOf(page).getByRole("button", { name: "Approve node-9" });
    await expect(approve).toBeVisible();
    await cluster.loseQuorum();
    await expect(approve).toHaveAttribute("aria-disabled", "true");
    await expect(approve).toHaveAccessibleDescription(/no quorum/);
  },
);
