import { joinCommand } from "../simulated/joins";
import { type Page, dialogOf, expect, test } from "./app";

test.use({ seed: "empty" });

async function fill(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Connect a server" }).click();
  await page.getByLabel("Address").fill("192.0.2.88");
  await page.getByLabel("Password", { exact: true }).fill("secret");
  await page.getByLabel("Name").fill("mad-1");
  await page.getByRole("button", { name: "Connect", exact: true }).click();
}

test("connecting a server shows its host key and then the live stages", async ({ page, enter }) => {
  await enter("/clusters/self");
  await fill(page);
  await expect(page.getByRole("heading", { name: "Is this your server?" })).toBeVisible();
  await expect(page.getByText(`SHA256:${"a".repeat(43)}`)).toBeVisible();
  await page.getByRole("button", { name: "They match, connect" }).click();
  const dialog = dialogOf(page);
  for (const stage of ["Connect", "Check", "Upload", "Install", "Join", "Verify"]) {
    await expect(dialog.getByText(stage, { exact: true })).toBeVisible();
  }
  await expect(dialog.getByRole("log")).toContainText("logged in as");
  await expect(dialog.getByText("mad-1 is Ready.")).toBeVisible();
  await dialog.getByRole("button", { name: "Done" }).click();
  await expect(page.locator(".react-flow__node-worker").filter({ hasText: "mad-1" })).toBeVisible();
});

test("a running operation survives a reload of the page and can be cancelled", async ({
  page,
  enter,
  cluster,
}) => {
  await cluster.pace(false);
  await enter("/clusters/self");
  await fill(page);
  await page.getByRole("button", { name: "They match, connect" }).click();
  await expect(page).toHaveURL(/dialog=operation/);
  await cluster.advance(500);
  await page.reload();
  await expect(dialogOf(page).getByRole("log")).toContainText("logged in as");
  const cancelled = page.waitForResponse(/:cancel/);
  await page.getByRole("button", { name: "Cancel the operation" }).click();
  await cancelled;
  await cluster.pace(true);
  await expect(dialogOf(page).getByText("Cancelled").first()).toBeVisible();
});

test("a join command is created and the joining node appears", async ({ page, enter, cluster }) => {
  await enter("/clusters/self?dialog=join");
  await page.getByRole("button", { name: "Create command" }).click();
  const dialog = dialogOf(page);
  const command = dialog.getByText(/echo covey1-.* install\.sh join - --service/);
  await expect(command).toBeVisible();
  await expect(dialog.getByText("Waiting for the worker…")).toBeVisible();
  const join = joinCommand(cluster, await command.textContent(), "node-9", "192.0.2.210");
  expect(await join()).toBe("joined");
  await expect(dialog.getByText("node-9")).toBeVisible();
  await expect(dialog.getByRole("button", { name: "Done" })).toBeVisible();
});
