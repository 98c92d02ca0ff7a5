import { dialogOf, expect, test } from "./app";
import { inSession } from "./session";

test("a user's traffic is charted, and a device is forgotten", async ({ page, enter, cluster }) => {
  await enter("/clusters/self/users?q=chen");
  const dialog = dialogOf(page);
  async function open(item: string) {
    await page.getByRole("button", { name: "Actions for chen.wei" }).click();
    await page.getByRole("menuitem", { name: item }).click();
  }

  await open("Traffic…");
  await dialog.getByRole("button", { name: "7 days" }).click();
  await expect(dialog.getByRole("figure")).toContainText(/1(\.0+)? kB in 7 days/);
  await expect(dialog.getByRole("row")).toHaveCount(2);
  await dialog.getByRole("button", { name: "Close" }).click();

  await cluster.api("PATCH", "users/chen.wei", { deviceLimit: 1 });
  const links = await (
    await page.request.get("/v1/clusters/self/users/chen.wei/link", await inSession(page))
  ).json();
  const link = new URL(links.subscriptionUrl).pathname;
  await page.request.get(link, { headers: { "X-HWID": "phone", "X-Device-Model": "Pixel 9" } });
  await open("Devices…");
  await expect(dialog).toContainText("Pixel 9");
  await dialog.getByRole("button", { name: "Forget" }).click();
  await expect(dialog).toContainText("No device yet");

  await page.goto(link);
  await expect(page.getByRole("heading", { name: "1 kB in the last 30 days" })).toBeVisible();
});
