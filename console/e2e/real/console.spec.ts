import { type BrowserContext, type Page, expect, test } from "@playwright/test";
import { PHONE, WIDE } from "../../playwright.browser";
import { check } from "../axe";
import { choose, dialogOf, drag, row, sideways } from "../page";
import { expectToast, recordToasts } from "../toasts";
import { cluster } from "./cluster";
import { inSession } from "../session";

// The tests run in order: each builds on the cluster state that the previous one left.
test.describe.configure({ mode: "serial" });

const VIEWER = { name: "vera", own: "chosen-by-vera-2" };
const WORKER = "worker-2";
const errors: string[] = [];
let context: BrowserContext;
let page: Page;

test.beforeAll(async ({ browser }) => {
  context = await browser.newContext();
  // Cookies are not scoped by port, so other servers on the host may have set their own.
  await context.addCookies([{ name: "another", value: "server", url: cluster.url }]);
  page = await context.newPage();
  await recordToasts(page);
  page.on("pageerror", (error) => errors.push(error.message));
  page.on("console", (message) => {
    if (message.type() === "error" && !message.text().startsWith("Failed to load resource")) {
      errors.push(message.text());
    }
  });
});

test.afterEach(() => {
  expect(errors.splice(0)).toEqual([]);
});

test.afterAll(() => context.close());

const following = () => page.getByTitle("Changes are shown as they happen.");

const card = (kind: "master" | "worker" | "route", name: string) =>
  page.locator(`.react-flow__node-${kind}`).filter({ hasText: name });

/** The text on a route's card when all of its inbounds are live. */
const live = (route: string, count: number) =>
  card("route", route).getByText(count === 1 ? "1 inbound" : `${count} inbounds`, { exact: true });

async function open(path: string): Promise<void> {
  await page.goto(path);
  await expect(following()).toBeVisible();
}

async function logIn(name: string, password: string): Promise<void> {
  await page.getByLabel("Administrator").fill(name);
  await page.getByLabel("Password").fill(password);
  await page.getByRole("button", { name: "Log in" }).click();
}

async function logOut(name: RegExp): Promise<void> {
  await page.getByRole("button", { name }).click();
  await page.getByRole("menuitem", { name: "Log out" }).click();
  await expect(page.getByRole("heading", { name: "Log in" })).toBeVisible();
}

test("a wrong password is refused, the initial one opens the console", async () => {
  await page.goto("/");
  await logIn("admin", "not-the-password");
  await expect(page.getByRole("alert")).toContainText(/password/i);
  await logIn("admin", cluster.password);
  await expect(following()).toBeVisible();
  await expect(page.getByRole("heading", { name: "Fleet", level: 1 })).toBeVisible();
  await expect(page.getByRole("link", { name: "covey" }).first()).toBeVisible();
});

test("the map shows the first server, its inbound and the route", async () => {
  await open("/clusters/self");
  await expect(card("master", cluster.master)).toContainText("Active master");
  await expect(card("worker", cluster.master)).toContainText("inbound-1");
  await expect(live("default", 1)).toBeVisible();
});

test("connecting a server over SSH shows its host key and then the live stages", async () => {
  const { host, port, user, password, hostKey } = cluster.server;
  await page.getByRole("button", { name: "Connect a server" }).click();
  await page.getByLabel("Address").fill(host);
  await page.getByLabel("SSH port").fill(port);
  await page.getByLabel("User").fill(user);
  await page.getByLabel("Password", { exact: true }).fill(password);
  await page.getByLabel("Name").fill(WORKER);
  await page.getByRole("button", { name: "Connect", exact: true }).click();
  await expect(page.getByRole("heading", { name: "Is this your server?" })).toBeVisible();
  await expect(dialogOf(page).getByText(hostKey, { exact: true })).toBeVisible();
  await page.getByRole("button", { name: "They match, connect" }).click();
  const dialog = dialogOf(page);
  await expect(dialog.getByText("Running", { exact: true }).first()).toBeVisible();
  for (const stage of ["Connect", "Check", "Upload", "Install", "Join", "Verify"]) {
    await expect(dialog.getByText(stage, { exact: true })).toBeVisible();
  }
  // The master builds the package first, which is slow on a busy machine.
  await expect(dialog.getByRole("log")).toContainText(`logged in as ${user}@${host}`, {
    timeout: 240_000,
  });
  // Check the heading: each stage also has a "Succeeded" label for screen readers.
  await expect(dialog.getByRole("heading")).toContainText("Succeeded", { timeout: 240_000 });
  await dialog.getByRole("button", { name: "Done" }).click();
  await expect(card("worker", WORKER)).toContainText("No inbound yet");
  await expect(page.getByText("2 ready")).toBeVisible();
});

test("the new worker gets an inbound, and a route beside the first", async () => {
  await page.getByRole("button", { name: "New inbound" }).click();
  const dialog = dialogOf(page);
  await dialog.getByLabel("Name").fill("Second");
  await choose(page, "Server", WORKER);
  await dialog.getByLabel("Masquerade site").fill(cluster.site);
  await dialog.getByRole("button", { name: "Create inbound" }).click();
  await expect(dialog).toBeHidden();
  await expect(live("default", 2)).toBeVisible();
  await page.getByRole("button", { name: "New route" }).click();
  await dialogOf(page).getByLabel("Name").fill("Streaming");
  await dialogOf(page).getByRole("button", { name: "Create route" }).click();
  await expect(card("route", "Streaming")).toContainText("Empty");
});

test("an inbound dragged to another route stays there", async () => {
  await drag(page, "Second", ".react-flow__node-route:has-text('Streaming')");
  await expectToast(page, "Second now serves Streaming");
  await expect(live("Streaming", 1)).toBeVisible();
  await expect(live("default", 1)).toBeVisible();
  await page.reload();
  await expect(live("Streaming", 1)).toBeVisible();
  await expect(live("default", 1)).toBeVisible();
});

test("a user is created and gets a valid subscription URL", async () => {
  await open("/clusters/self/users");
  await page.getByRole("button", { name: "New user" }).click();
  await page.getByLabel("Name").fill("zoe");
  await page.getByRole("group", { name: "Usual values of Data limit" }).getByText("50 GB").click();
  await page.getByRole("button", { name: "Create user" }).click();
  const dialog = dialogOf(page);
  const link = dialog.locator("code", { hasText: "/sub/" });
  const code = dialog.getByRole("img", { name: "QR code of the subscription of zoe" });
  await expect
    .poll(() => code.evaluate((i: HTMLImageElement) => i.naturalWidth))
    .toBeGreaterThan(0);
  const url = (await link.textContent()) ?? "";
  expect(new URL(url).origin).toBe(cluster.url);
  const subscription = await page.request.get(url, { headers: { Accept: "*/*" } });
  expect(subscription.headers()["subscription-userinfo"]).toContain("total=50000000000");
  const lines = Buffer.from(await subscription.text(), "base64")
    .toString()
    .trim()
    .split("\n");
  expect(lines.map((line) => new URL(line).protocol)).toEqual(["vless:", "vless:"]);
  await dialog.getByRole("button", { name: "Share links" }).click();
  await expect(dialog.getByText(/^vless:\/\//)).toHaveCount(2);
  await dialog.getByRole("button", { name: "Close" }).click();
  await expect(row(page, "zoe")).toContainText("50 GB");
  await expect(row(page, "zoe")).toContainText("Active");
});

const press = (name: string | RegExp) => page.getByRole("button", { name, exact: true }).click();

test("a configuration file is checked, compared and reverted", async () => {
  // A site on another port has the cookie, but not the token.
  expect((await page.request.get("/v1/session")).status()).toBe(401);
  const session = await inSession(page);
  const post = (path: string, data: object) =>
    page.request.post(`/v1/clusters/self/${path}`, { data, ...session });
  const [path, text] = ["proxy/web.cfg", "listen web\n  mode http\n  bind :80\n"];
  await expect(
    await post("config-rules", { path, check: "grep -q bind $FILE", onChange: "echo reloaded" }),
  ).toBeOK();
  await open("/clusters/self/files");
  await page.getByLabel("Find or create a file").fill(path);
  await page.getByRole("link", { name: `Create ${path}` }).click();
  const content = page.getByRole("textbox", { name: "Content" });
  await content.fill("nonsense");
  await press("Save");
  await expect(page.getByText("Nothing was saved")).toBeVisible();
  await content.fill(text);
  await press("Save");
  await expect(page.getByRole("table", { name: "Results" })).toContainText("reloaded");

  await content.fill(text.replace("80", "8080"));
  await post("config-files:write", {
    action: "put",
    path,
    content: btoa(text.replace("80", "81")),
  });
  await press("Save");
  await expect(page.locator("del")).toHaveText("bind :81");
  await press("Overwrite");
  await expect(page.getByRole("button", { name: "Save" })).toBeVisible();
  await press("History");
  await expect(page.locator("ins")).toHaveText("bind :8080");
  await check(page, "the history of a file");
  await page.setViewportSize(PHONE);
  await expect.poll(() => page.evaluate(sideways)).toBeLessThanOrEqual(0);
  await page.setViewportSize(WIDE);
  await press(/Revert to version/);
  await press("Edit");
  await expect(content).toHaveValue(/:81/);
});

test("a firewall change is planned, confirmed over a new connection, and counted", async () => {
  await open("/clusters/self/firewall");
  const rules =
    "[OPTIONS]\nenable: 1\n[IPSET management]\n10.77.0.0/24\n" +
    "[RULES]\nIN REJECT -p tcp -dport 7000 -log info\n";
  await page.getByLabel("Configuration").fill(`${rules}IN DROP`);
  await press("Show plan");
  await expect(page.getByText("You would be locked out")).toBeVisible();
  await page.getByLabel("Configuration").fill(rules);
  await press("Show plan");
  await expect(page.getByRole("row", { name: "tcp/7000" }).first()).toContainText("rejected");
  await press("Apply");
  await expect(page.getByText("Trial", { exact: true })).toHaveCount(2);
  const refused = page.waitForResponse((response) => response.status() === 409);
  await press("Confirm");
  expect(await (await refused).json()).toMatchObject({ code: "old_connection" });
  await expect(page.getByRole("table", { name: "Nodes" }).getByText("Active")).toHaveCount(2);

  await expect(page.request.get(`http://${new URL(cluster.url).hostname}:7000`)).rejects.toThrow();
  await press(cluster.master);
  await expect(async () => {
    await press("Refresh");
    await expect(page.getByRole("table", { name: "Log" })).toContainText(":7000", {
      timeout: 1000,
    });
  }).toPass();
  await expect(page.getByRole("row", { name: "RULES, line 6" })).toContainText(/Reject[1-9]/);
  await page.getByLabel("From", { exact: true }).fill("192.0.2.1");
  await page.getByLabel("To", { exact: true }).fill(`${WORKER}:22`);
  await press("Test");
  await expect(page.getByText(`on ${WORKER} by [OPTIONS] policy_in: DROP`)).toBeVisible();
});

test("no page scrolls sideways on a phone", async () => {
  await page.setViewportSize(PHONE);
  const pages = ["", "/inbounds", "/routes", "/users", "/operations", "/notifications"];
  for (const path of ["/", "/settings", ...pages.map((p) => `/clusters/self${p}`)]) {
    await open(path);
    expect(await page.evaluate(sideways), path).toBe(0);
  }
  await open("/clusters/self");
  await page.getByRole("button", { name: "Actions for Second" }).click();
  await page.getByRole("menuitem", { name: "default" }).click();
  await expectToast(page, "Second now serves default");
  await page.setViewportSize(WIDE);
});

test("a viewer sees everything, and write actions are disabled with a reason", async () => {
  await open("/settings/administrators");
  await page.getByRole("button", { name: "New administrator" }).click();
  const dialog = dialogOf(page);
  await dialog.getByLabel("Name").fill(VIEWER.name);
  await dialog.getByRole("button", { name: "Create" }).click();
  await expect(dialog).toContainText(`Password of ${VIEWER.name}`);
  const first = (await dialog.locator("code").textContent()) ?? "";
  await dialog.getByRole("button", { name: "I have saved it" }).click();
  await expect(page.getByRole("cell", { name: VIEWER.name, exact: true })).toBeVisible();
  await logOut(/^admin/i);

  await logIn(VIEWER.name, first);
  await expect(page.getByRole("heading", { name: "Choose a password" })).toBeVisible();
  await page.getByLabel("Current password").fill(first);
  await page.getByLabel("New password", { exact: true }).fill(VIEWER.own);
  await page.getByLabel("New password again").fill(VIEWER.own);
  await page.getByRole("button", { name: "Change password" }).click();
  await expect(following()).toBeVisible();
  await open("/clusters/self");
  for (const name of ["New route", "New inbound", "Join with a command", "Connect a server"]) {
    const button = page.getByRole("button", { name });
    await expect(button).toHaveAttribute("aria-disabled", "true");
    await expect(button).toHaveAccessibleDescription(/viewer/);
  }
  await open("/clusters/self/users");
  await expect(row(page, "zoe")).toContainText("50 GB");
  await expect(page.getByRole("button", { name: "New user" })).toHaveAccessibleDescription(
    /viewer/,
  );
  const refused = await page.request.post("/v1/clusters/self/users", {
    data: { name: "eve" },
    ...(await inSession(page)),
  });
  expect(refused.status()).toBe(403);
});

test("logging out ends access to pages and the API", async () => {
  await logOut(new RegExp(VIEWER.name, "i"));
  await page.goto("/clusters/self/users");
  await expect(page.getByRole("heading", { name: "Log in" })).toBeVisible();
  expect((await page.request.get("/v1/clusters/self/users", await inSession(page))).status()).toBe(
    401,
  );
});
