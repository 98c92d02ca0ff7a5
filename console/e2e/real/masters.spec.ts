import { type Page, expect, test } from "@playwright/test";
import { choose, dialogOf, drag } from "../page";
import { expectToast, recordToasts } from "../toasts";
import { requireEnv } from "./environment";
import { inSession } from "../session";

// Two scenarios whose tests run in order and share state. See MastersInBrowserTest.
const [OFFICE, BRANCH] = [requireEnv("COVEY_URL"), requireEnv("COVEY_BRANCH_URL")];
const [A, B] = [requireEnv("COVEY_SERVER_A"), requireEnv("COVEY_SERVER_B")];
const INSTALLED = { timeout: 240_000 };
let page: Page;
let advisedRecovery = false;

test.beforeAll(async ({ browser }) => {
  page = await browser.newPage();
  await recordToasts(page);
  await page.exposeFunction("advised", () => (advisedRecovery = true));
  await page.addInitScript(`setInterval(() => {
    if (document.body?.textContent.includes("quorum recover")) advised();
  }, 250)`);
  await page.goto(OFFICE);
  await logIn();
  await expect(button("New cluster")).toBeVisible();
});

test.afterEach(() => expect(advisedRecovery, "a recovery was advised").toBe(false));
test.afterAll(() => page.close());

const buttons = (name: string) => page.getByRole("button", { name, exact: true });
const button = (name: string) => buttons(name).first();
const press = (name: string) => button(name).click();
const fill = (label: string, text: string) =>
  dialogOf(page).getByLabel(label, { exact: true }).fill(text);
const card = (kind: string, name: string) =>
  page.locator(`.react-flow__node-${kind}`).filter({ has: buttons(name) });
const fleetCard = () => page.getByRole("article").filter({ hasText: "oslo" });
const shoot = (name: string) => page.screenshot({ path: test.info().outputPath(`${name}.png`) });

async function logIn(): Promise<void> {
  await page.getByLabel("Password").fill(requireEnv("COVEY_PASSWORD"));
  await press("Log in");
}

async function connect(host: string, name: string, submit: string): Promise<void> {
  await fill("Address", host);
  await fill("Password", requireEnv("COVEY_SSH_PASSWORD"));
  await dialogOf(page).getByLabel(/^Name/).fill(name);
  await dialogOf(page).getByRole("button", { name: submit, exact: true }).click();
  await press("They match, connect");
}

/** Waits until the operation in the dialog has succeeded. */
async function finish(result: string | RegExp): Promise<void> {
  await expect(button("Done")).toBeVisible(INSTALLED);
  await expect(dialogOf(page).getByRole("heading")).toContainText("Succeeded");
  await expect(dialogOf(page)).toContainText(result);
  await press("Done");
}

async function mailedCode(operation: string): Promise<string | undefined> {
  const boxes = await Promise.all(
    requireEnv("COVEY_MAILBOXES")
      .split(" ")
      .map(async (url) => (await fetch(url)).text()),
  );
  return new RegExp(`<code-${operation}@.*?^ {4}(\\d{8})\\s*$`, "ms").exec(boxes.join("\n"))?.[1];
}

async function enterMailedCode(): Promise<void> {
  await expect(dialogOf(page).getByLabel("Code")).toBeVisible();
  const operation = new URL(page.url()).searchParams.get("dialog")?.split(":")[1] ?? "";
  await expect.poll(() => mailedCode(operation)).toBeDefined();
  await fill("Code", (await mailedCode(operation)) ?? "");
  await press("Begin");
}

/** Uses the keyboard, because the inspector of another node may cover the card. */
async function inspect(worker: string): Promise<void> {
  await card("worker", worker).locator(buttons(worker)).press("Enter");
  const inspector = page.getByRole("complementary", { name: "Server" });
  await expect(inspector.getByRole("heading", { level: 2 })).toHaveText(new RegExp(`^${worker}`));
}

async function requestSwap(to: string): Promise<void> {
  await inspect(to);
  await press("Make this the master…");
  await press("Request the code");
}

test.describe.serial("a linked cluster", () => {
  test("a new cluster is created over SSH and shows a provisioning card", async () => {
    await press("New cluster");
    await connect(A, "oslo", "Create cluster");
    await press("Continue in background");
    await expect(fleetCard()).toContainText("Provisioning");
    await shoot("provisioning");
    await press("Show progress");
    await finish("oslo is created and linked.");
    await fleetCard().getByRole("link", { name: "oslo" }).click();
  });

  test("it gets a second node and mail settings", async () => {
    await press("Connect a server");
    await connect(B, "b", "Connect");
    await finish("b is Ready.");
    await page.getByRole("link", { name: "Settings" }).click();
    await page.getByRole("link", { name: "Alerts" }).click();
    await page.getByLabel("Mail server").fill("127.0.0.1");
    await choose(page, "Security", "None");
    await page.getByLabel("Port").fill("25");
    await page.getByLabel("Sender").fill("covey@example.org");
    await page.getByLabel("Recipients").fill("mail@example.org");
    const saved = page.waitForResponse(
      (response) => response.url().endsWith("/mail") && response.ok(),
    );
    await page.getByLabel("Sender").press("Enter");
    await saved;
    await page.getByRole("link", { name: "Map" }).click();
  });

  test("an inbound is dragged to another route", async () => {
    for (const route of ["North", "South"]) {
      await press("New route");
      await fill("Name", route);
      await press("Create route");
      await expect(dialogOf(page)).toBeHidden();
    }
    await press("New inbound");
    await fill("Name", "Door");
    await choose(page, "Server", /^a\b/);
    await choose(page, "Route", "North");
    await fill("Masquerade site", requireEnv("COVEY_SITE"));
    await press("Create inbound");
    await expect(dialogOf(page)).toBeHidden();
    await drag(page, "Door", ".react-flow__node-route:has-text('South')");
    await expectToast(page, "Door now serves South");
  });

  test("its master is swapped with a mailed code, and the dialog shows the result", async () => {
    await requestSwap("b");
    await press("Continue in background");
    for (const name of ["New route", "New inbound", "Join with a command", "Remove…"]) {
      await expect(button(name)).toHaveAccessibleDescription(/master swap from a to b locks/);
    }
    await page.goBack();
    await enterMailedCode();
    await finish("The master has moved from a to b.");
    await page.reload();
    await expect(card("master", "b")).toContainText("Active master");
    await expect(card("master", "a")).toBeHidden();
  });

  test("it is swapped back, and the second node is removed", async () => {
    await requestSwap("a");
    await enterMailedCode();
    await finish("The master has moved from b to a.");
    await expect(card("master", "a")).toContainText("Active master");
    await inspect("b");
    await press("Remove…");
    await press("Remove server");
    await expect(card("worker", "b")).toBeHidden();
  });

  test("its CA is rotated and it gets a stable address, and the link follows", async () => {
    await page.getByRole("link", { name: "Settings" }).click();
    await press("Set Load balancer");
    await fill("Address", "10.77.0.20:9443");
    await dialogOf(page).getByRole("button", { name: "Save" }).click();
    await expect(page.getByRole("row", { name: "Load balancer" })).toContainText("10.77.0.20:9443");
    const digest = await page.getByText(/^sha256:/).textContent();
    await page.getByRole("link", { name: "Certificates" }).click();
    await press("Rotate the CA…");
    await press("Rotate");
    await finish("Remove the old CA");
    const id = new URL(page.url()).pathname.split("/")[2];
    await expect
      .poll(async () =>
        (await page.request.get(`/v1/clusters/linked/${id}`, await inSession(page))).text(),
      )
      .not.toContain(digest?.slice("sha256:".length));
  });

  test("an image is uploaded through the link", async () => {
    await page.getByRole("button", { name: "Compute" }).click();
    await page.getByRole("link", { name: "Images" }).click();
    await press("Get an image");
    await press("Upload a file…");
    await fill("Name", "disk");
    const file = {
      name: "disk.raw",
      mimeType: "application/octet-stream",
      buffer: Buffer.alloc(640 * 1024, "x"),
    };
    await dialogOf(page).getByLabel("File").setInputFiles(file);
    await shoot("upload");
    await press("Upload");
    await expect(page.getByRole("row", { name: "disk" }).first()).toContainText("Ready");
  });

  test("it is deleted from the console alone", async () => {
    await page.getByRole("link", { name: "Settings" }).click();
    await page.getByRole("link", { name: "Cluster", exact: true }).click();
    await press("Delete cluster…");
    await press("Set up backups…");
    await fill("Destination", "/root/backups");
    await fill("Passphrase", "a long enough passphrase");
    await fill("Passphrase again", "a long enough passphrase");
    await shoot("backup-schedule");
    await dialogOf(page).getByRole("button", { name: "Save" }).click();
    await press("Request the code");
    await enterMailedCode();
    await finish("/root/backups/");
    await expect(page.getByText("This cluster is deleted.")).toBeVisible();
    await shoot("deleted");
    await page.goto(OFFICE);
    await expect(fleetCard()).toContainText("Archived");
  });
});

test.describe.serial("the console's own cluster", () => {
  test("the console follows a master swap and shows the result there", async () => {
    await page.goto(`${OFFICE}/clusters/self`);
    await requestSwap("branch");
    await enterMailedCode();
    await expect(page.getByText("The master has moved to this address.")).toBeVisible(INSTALLED);
    expect(new URL(page.url()).origin).toBe(BRANCH);
    await logIn();
    await expect(button("Done")).toBeVisible();
    await shoot("moved");
    await finish("The master has moved from office to branch.");
  });

  test("the former master redirects only logged-in administrators", async ({ request }) => {
    const path = "/clusters/self/users?q=x";
    await expect(async () => {
      await page.goto(OFFICE + path);
      expect(page.url()).toBe(BRANCH + path);
    }).toPass();
    await expect(button("New user")).toBeVisible();
    const answers = [
      await request.get(OFFICE + path),
      await request.get(OFFICE + path, { headers: { Cookie: `covey_session=${"x".repeat(43)}` } }),
      await request.post(`${OFFICE}/v1/masters:locate`, {
        data: { credentialHash: "0".repeat(64) },
      }),
      await request.post(`${OFFICE}/v1/masters:locate`, { data: "nonsense" }),
    ];
    for (const answer of answers) {
      expect([answer.status(), await answer.text()]).toEqual([404, ""]);
    }
  });
});
