import { readFile } from "node:fs/promises";
import { dialogOf, expect, row, test } from "./app";

const PAGE = "/clusters/self/users";

test("a user is created and gets a subscription URL and a QR code", async ({ page, enter }) => {
  await enter(PAGE);
  await page.getByRole("button", { name: "New user" }).click();
  await page.getByLabel("Name").fill("zoe");
  await page.getByRole("group", { name: "Usual values of Data limit" }).getByText("50 GB").click();
  await page.getByRole("group", { name: "Usual values of Last day" }).getByText("Never").click();
  const sent = page.waitForRequest((r) => r.method() === "POST" && r.url().endsWith("/users"));
  await page.getByRole("button", { name: "Create user" }).click();
  expect((await sent).postDataJSON()).toEqual({
    name: "zoe",
    dataLimitBytes: 50e9,
  });
  const dialog = dialogOf(page);
  await expect(dialog.getByText(/\/sub\//)).toBeVisible();
  const code = dialog.getByRole("img", { name: "QR code of the subscription of zoe" });
  await expect
    .poll(() => code.evaluate((i: HTMLImageElement) => i.naturalWidth))
    .toBeGreaterThan(0);
  await dialog.getByRole("button", { name: "Share links" }).click();
  await expect(dialog.getByText(/^vless:\/\//).first()).toBeVisible();
  await dialog.getByRole("button", { name: "Close" }).click();
  await expect(row(page, "zoe")).toContainText("50 GB");
});

test("search, filter and sort order are kept in the URL", async ({ page, enter }) => {
  await enter(PAGE);
  await page.getByLabel("Search users").fill("chen");
  await expect(page.getByRole("row")).toHaveCount(2);
  await page.reload();
  await expect(page.getByLabel("Search users")).toHaveValue("chen");
  await page.getByRole("button", { name: "Clear" }).click();
  await page.getByRole("button", { name: /^Expired/ }).click();
  await expect(page.getByRole("row")).toHaveCount(3);
  await page.getByRole("button", { name: /^All/ }).click();
  await page.getByRole("button", { name: "Used", exact: true }).click();
  await expect(page).toHaveURL(/sort=usedBytes/);
  await expect(page.getByRole("columnheader", { name: "Used" })).toHaveAttribute(
    "aria-sort",
    /.+ing/,
  );
  await page.getByLabel("Search users").fill("nobody at all");
  await page.getByRole("button", { name: /^Expired/ }).click();
  await expect(page.getByText("No users match")).toBeVisible();
  await page.getByRole("button", { name: "Show all" }).click();
  await expect(page).not.toHaveURL(/q=|state=/);
  await expect(page.getByRole("row")).toHaveCount(41);
});

test("users are imported from CSV and exported again", async ({ page, enter }) => {
  await enter(PAGE);
  await page.getByRole("button", { name: "Many users" }).click();
  await page.getByRole("menuitem", { name: "Import CSV…" }).click();
  const buffer = Buffer.from("name,dataLimitBytes\nЗоя,5000\nchen.wei,7000000000000\nbad,much\n");
  await page
    .getByLabel("CSV file")
    .setInputFiles({ name: "users.csv", mimeType: "text/csv", buffer });
  await page.getByRole("button", { name: "Preview" }).click();
  await expect(dialogOf(page)).toContainText("2 of 3 users would change; 1 would fail.");
  await page.getByRole("button", { name: "Change 2 users" }).click();
  await page.getByRole("button", { name: "Done" }).click();
  await page.getByRole("button", { name: "Many users" }).click();
  const download = page.waitForEvent("download");
  await page.getByRole("menuitem", { name: "Export all as CSV" }).click();
  expect(await readFile(await (await download).path(), "utf8")).toContain("Зоя,true,5000,");
});

test("a form says what it cannot read, and outlasts a stray click", async ({ page, enter }) => {
  await enter("/clusters/self/users?dialog=new-user");
  await page.getByLabel("Name").fill("zoe");
  await page.getByRole("textbox", { name: "Data limit" }).fill("1,000 GB");
  await page.getByLabel("Last day", { exact: true }).clear();
  await page.getByLabel("Last day", { exact: true }).pressSequentially("04");
  await page.mouse.click(2, 2);
  await page.getByRole("button", { name: "Create user" }).click();
  await expect(page.getByRole("dialog").getByRole("alert")).toHaveText([
    /read in two ways/,
    /date is incomplete/,
  ]);
});
