import { type Page, dialogOf, emptyTest as test, expect } from "~/test/app";

async function fill(page: Page, host: string, password = "secret"): Promise<void> {
  await page.getByRole("button", { name: "Connect a server" }).click();
  await page.getByLabel("Address").fill(host);
  await page.getByLabel("Password", { exact: true }).fill(password);
  await page.getByLabel("Name").fill("mad-1");
  await page.getByRole("button", { name: "Connect", exact: true }).click();
}

test("a failed stage shows its reason and is retried with another password", async ({
  page,
  enter,
}) => {
  await enter("/clusters/self");
  await fill(page, "192.0.2.88", "wrong");
  await page.getByRole("button", { name: "They match, connect" }).click();
  const dialog = dialogOf(page);
  await expect(dialog.getByText("refused the password").first()).toBeVisible();
  await dialog.getByRole("button", { name: "Retry" }).click();
  await dialog.getByLabel("Password", { exact: true }).fill("right");
  await dialog.getByRole("button", { name: "Try again now" }).click();
  await expect(dialog.getByText("mad-1 is Ready.")).toBeVisible();
});

test("missing values are reported beside their fields", async ({ page, enter }) => {
  await enter("/clusters/self?dialog=connect");
  await expect(page.getByLabel("Address")).toBeFocused();
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  await expect(page.getByLabel("Address")).toHaveAccessibleDescription(/is required/);
  await page.getByLabel("Address").fill("no address!");
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  await expect(page.getByLabel("Address")).toHaveAccessibleDescription(
    /a host name or an IP address/,
  );
  await page.getByLabel("Address").fill("192.0.2.88");
  await page.getByLabel("SSH port").fill("99999");
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  await expect(page.getByText("A number from 1 to 65535.")).toBeVisible();
});

test("a key can be given instead of a password", async ({ page, enter }) => {
  await enter("/clusters/self?dialog=connect");
  await page.getByLabel("Address").fill("192.0.2.88");
  await page.getByRole("button", { name: "Private key" }).click();
  await page
    .getByRole("textbox", { name: "Private key" })
    .fill("-----BEGIN OPENSSH PRIVATE KEY-----");
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  await expect(page.getByRole("heading", { name: "Is this your server?" })).toBeVisible();
  await page.getByRole("button", { name: "Back" }).click();
  await expect(page.getByLabel("Address")).toHaveValue("192.0.2.88");
});
