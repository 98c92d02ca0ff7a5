import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { createHmac } from "node:crypto";
import { ACCOUNT } from "../simulated/cluster";
import { dialogOf, expect, test } from "./app";
import { openSession } from "./session";

test("a wrong password is refused in place, the right one opens the fleet", async ({ page }) => {
  await page.goto("/");
  await expect(page.getByLabel("Password")).toBeFocused();
  await page.getByLabel("Password").fill("wrong");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("alert")).toContainText("Wrong name or password");
  await page.getByLabel("Password").fill("partridge-42");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { name: "Fleet", level: 1 })).toBeVisible();
  await expect(page.getByRole("link", { name: "aurora" }).first()).toBeVisible();
});

test("the theme survives a reload", async ({ page, enter }) => {
  await enter("/");
  await page.getByRole("button", { name: /admin/ }).click();
  await page.getByRole("menuitem", { name: "Dark" }).click();
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
  await page.reload();
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
});

/** What an authenticator app shows (RFC 6238). */
function totp(key: string, millis: number): string {
  const bits = key.replace(/./g, (letter) =>
    "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".indexOf(letter).toString(2).padStart(5, "0"),
  );
  const secret = Buffer.from((bits.match(/.{8}/g) ?? []).map((byte) => parseInt(byte, 2)));
  const step = Buffer.alloc(8);
  step.writeBigUInt64BE(BigInt(Math.floor(millis / 30_000)));
  const hash = createHmac("sha1", secret).update(step).digest();
  const number = hash.readUInt32BE(hash.readUInt8(19) & 0xf) & 0x7fffffff;
  return String(number % 1_000_000).padStart(6, "0");
}

test("a required second factor is set up at the next login, and asked for afterwards", async ({
  page,
  enter,
  cluster,
}) => {
  async function logIn() {
    await page.getByLabel("Password").fill(ACCOUNT.password);
    await page.keyboard.press("Enter");
  }

  await enter("/settings/administrators");
  await page.getByRole("switch", { name: "Require a second factor" }).click();
  await expect(page.getByRole("heading", { name: "Log in" })).toBeVisible();
  await logIn();
  await expect(page.getByAltText("QR code of the key")).toBeVisible();
  const key = await page.getByText(/^[A-Z2-7]{32}$/).innerText();
  const time = await cluster.api<{ clusterTime: string }>("GET", "time");
  await page.getByLabel("Code from the app").fill(totp(key, Date.parse(time.clusterTime)));
  await page.getByLabel("Your password").fill(ACCOUNT.password);
  await page.getByRole("button", { name: "Turn on" }).click();
  const recovery = (await page.getByText(/^([A-Z2-7-]{19} ?){10}$/).innerText()).split(/\s+/);
  await page.getByRole("button", { name: "I have saved them" }).click();
  await expect(page.getByRole("row", { name: /admin \(you\)/ })).toContainText("On");

  await page.context().clearCookies({ name: /session/ });
  await page.goto("/");
  await logIn();
  await page.getByLabel("Code").fill("wrong");
  await page.keyboard.press("Enter");
  await expect(page.getByText("is wrong, or has been used")).toBeVisible();
  await page.getByLabel("Code").fill(recovery[0] ?? "");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { name: "Fleet", level: 1 })).toBeVisible();
});

test("support changes users and nothing else", async ({ page, cluster }) => {
  const account = { name: "sam", password: ACCOUNT.password };
  await cluster.api("POST", "/v1/admins", { ...account, role: "support" });
  await openSession(page, account);
  await page.goto("/clusters/self/routes");
  await expect(page.getByRole("button", { name: "New route" }).first()).toBeDisabled();
  await page.goto("/clusters/self/users");
  await page.getByRole("button", { name: "New user" }).first().click();
  await dialogOf(page).getByLabel("Name").fill("tess");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("dialog", { name: /tess/ })).toBeVisible();
});

test("single sign-on is set up, opens the page asked for, and refuses a removed account", async ({
  page,
  enter,
  cluster,
  baseURL,
}) => {
  async function logIn(path: string) {
    await page.context().clearCookies({ name: /session/ });
    await page.goto(path);
    await page.getByRole("button", { name: "Log in with single sign-on" }).click();
    await page.getByLabel("User").fill("1 maria ops");
    await page.keyboard.press("Enter");
  }

  // The provider is at 127.0.0.1, which is another site than the console's localhost.
  const provider = spawn(process.execPath, ["scripts/oidc-provider.mjs", `${baseURL}/oidc`]);
  try {
    let issuer = "";
    for await (issuer of createInterface({ input: provider.stdout })) {
      if (issuer.startsWith("http")) {
        break;
      }
    }
    await enter("/settings/administrators");
    await page.getByRole("button", { name: "Add a provider…" }).click();
    await page.getByLabel("Issuer").fill(issuer);
    await page.getByLabel("Client id").fill("covey");
    await page.getByLabel("Client secret").fill("the client's secret");
    await page.getByLabel("Admin groups").fill("root; ops");
    await page.getByRole("button", { name: "Save the provider" }).click();
    await expect(page.getByText(`People log in through ${issuer}.`)).toBeVisible();

    await logIn("/settings/administrators");
    const row = page.getByRole("row", { name: /oidc-maria \(you\)/ });
    await expect(row).toContainText("Single sign-on");

    await cluster.api("DELETE", "/v1/admins/oidc-maria");
    await logIn("/");
    await expect(page.getByText("has removed your account")).toBeVisible();
    await page.getByRole("button", { name: "Back to the login" }).click();
    await expect(page.getByLabel("Password")).toBeVisible();

    await enter("/settings/administrators");
    const readmit = page.getByRole("button", { name: "Let oidc-maria log in again" });
    await readmit.click();
    await expect(readmit).toBeHidden();
  } finally {
    provider.kill();
  }
});
