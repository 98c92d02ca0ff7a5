import { choose, dialogOf, emptyTest as test, expect } from "~/test/app";
import { backupDirectory, mailServer, syslogServer, webhookReceiver } from "~/test/outside";

test("an administrator is added with a generated password, then removed", async ({
  page,
  enter,
}) => {
  await enter("/settings/administrators");
  await page.getByRole("button", { name: "New administrator" }).click();
  await page.getByLabel("Name").fill("noor");
  await page.getByRole("button", { name: "Create", exact: true }).click();
  await expect(page.getByRole("heading", { name: "Password of noor" })).toBeVisible();
  await page.getByRole("button", { name: "I have saved it" }).click();
  await page.getByRole("button", { name: "Actions for noor" }).click();
  await page.getByRole("menuitem", { name: "Remove" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Remove", exact: true }).click();
  await expect(page.getByRole("cell", { name: "noor", exact: true })).toHaveCount(0);
  await page.getByRole("button", { name: "Actions for admin" }).click();
  await expect(page.getByRole("menuitem", { name: /Remove/ })).toHaveAttribute(
    "aria-disabled",
    "true",
  );
});

test("the password is changed, and a wrong current one is refused beside its field", async ({
  page,
  enter,
}) => {
  await enter("/settings");
  await page.getByLabel("Current password").fill("nonsense");
  await page.getByLabel("New password", { exact: true }).fill("longer-than-ten");
  await page.getByLabel("New password again").fill("longer-than-ten");
  await page.getByRole("button", { name: "Change password" }).click();
  await expect(page.getByLabel("Current password")).toHaveAccessibleDescription(
    /not your current password/,
  );
  await page.getByLabel("Current password").fill("partridge-42");
  await page.getByRole("button", { name: "Change password" }).click();
  await expect(page.getByText("Your password is changed")).toBeVisible();
});

test("the cluster's name changes everywhere at once", async ({ page, enter }) => {
  await enter("/settings/cluster");
  await page.getByLabel("Name").fill("cassiopeia");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByRole("heading", { name: "cassiopeia", exact: true })).toBeVisible();
});

test("a backup started by hand is added to the list", async ({ page, enter, cluster }) => {
  const to = await backupDirectory();
  await cluster.api("PATCH", "backups", { to, everyHours: 0, passphrase: "longer-than-ten" });
  await cluster.api("POST", "backups", {});
  await cluster.advance(1000);
  await enter("/settings/cluster");
  const kept = page.getByText(/, the newest of 2.4 kB/);
  await expect(kept).toHaveText(/^1,/);
  await page.getByRole("button", { name: "Back up now" }).click();
  await expect(page.getByText("Backup started")).toBeVisible();
  await expect(kept).toHaveText(/^2,/);
});

test("mail is set up and tested", async ({ page, enter }) => {
  await enter("/settings/alerts");
  const send = page.getByRole("button", { name: "Send a test message" });
  await expect(send).toHaveAttribute("aria-disabled", "true");
  await page.getByLabel("Mail server").fill("127.0.0.1");
  await choose(page, "Security", "None");
  await page.getByLabel("Port").fill(String(await mailServer()));
  await page.getByLabel("Sender").fill("covey@example.org");
  await page.getByLabel("Recipients").fill("anna@example.org, ben@example.org");
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await expect(page.getByText("Mail is set up")).toBeVisible();
  await send.click();
  await expect(page.getByText("queued as 4F2")).toBeVisible();
  await page.getByRole("switch", { name: "Use OAuth" }).click();
  await page.getByLabel("User").fill("covey@example.org");
  await page.getByLabel("Password").fill("secret");
  await page.getByLabel("Token URL").fill("https://login.example.org/token");
  await page.getByLabel("Application id").fill("app");
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await expect(page.getByText("Leave empty to keep the current one.")).toBeVisible();
  await expect(page.getByLabel("Token URL")).toHaveValue("https://login.example.org/token");
  await page.getByRole("button", { name: "Send no more mail" }).click();
  await expect(send).toHaveAttribute("aria-disabled", "true");
});

test("a Telegram chat is set up with a bot's token", async ({ page, enter }) => {
  await enter("/settings/alerts");
  await page.getByRole("button", { name: "New webhook" }).click();
  await dialogOf(page).getByLabel("Name").fill("ops");
  await dialogOf(page).getByLabel("Receiver").click();
  await page.getByRole("option", { name: "Telegram chat" }).click();
  await dialogOf(page)
    .getByLabel("Bot token")
    .fill(`4711:${"x".repeat(35)}`);
  await dialogOf(page).getByLabel("Chat id").fill("-100123");
  await dialogOf(page).getByLabel("Bot API address").fill("http://127.0.0.1:9");
  await page.getByRole("button", { name: "Create webhook" }).click();
  await expect(page.getByRole("row", { name: /ops/ })).toContainText("127.0.0.1");
});

test("a webhook is set up, and its secret is shown once", async ({ page, enter }) => {
  await enter("/settings/alerts");
  await page.getByRole("button", { name: "New webhook" }).click();
  await dialogOf(page).getByLabel("Name").fill("pager");
  const address = dialogOf(page).getByLabel("URL");
  await address.fill("http://alerts.example.org");
  await page.getByRole("button", { name: "Create webhook" }).click();
  await expect(address).toHaveAccessibleDescription(/https:/);
  await address.fill(`http://127.0.0.1:${await webhookReceiver()}/covey`);
  await page.getByRole("button", { name: "Create webhook" }).click();
  await expect(dialogOf(page)).toContainText("whsec_");
  await dialogOf(page).getByRole("button", { name: "I have saved it" }).click();
  await page.getByRole("link", { name: "pager" }).click();
  await page.getByRole("button", { name: "Send a test event" }).click();
  await expect(page.getByText("HTTP status 204")).toBeVisible();
});

test("a syslog server is tried before it is saved", async ({ page, enter }) => {
  const { port, received } = await syslogServer();
  await enter("/settings/audit");
  const server = page.getByLabel("Syslog server");
  await server.fill(`udp://127.0.0.1:${port}`);
  await page.getByRole("button", { name: "Save the server" }).click();
  await expect(server).toHaveAccessibleDescription(/UDP would lose/);
  await server.fill(`tcp://127.0.0.1:${port}`);
  await page.getByRole("button", { name: "Save the server" }).click();
  await expect(page.getByText(`New entries go to tcp://127.0.0.1:${port}.`)).toBeVisible();
  expect(received()).toContain("admin:admin sends the audit log here.");
  await page.getByRole("button", { name: "Stop sending" }).click();
  await expect(page.getByText("Send each new entry to a syslog server.")).toBeVisible();
});

test("the audit log shows who did what", async ({ page, enter, cluster }) => {
  const { token } = await cluster.api<{ token: string }>("POST", "/v1/tokens", {
    name: "billing",
    role: "admin",
  });
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  await cluster.send("POST", "/v1/clusters/self/users", headers, '{"name":"yara.nassar"}');
  await enter("/settings/audit");
  await expect(page.getByRole("row").filter({ hasText: "name yara.nassar" })).toContainText(
    "Token billing",
  );
});

test("deleting the cluster shows the plan and then asks for the code", async ({
  page,
  enter,
  cluster,
}) => {
  const to = await backupDirectory();
  await cluster.api("PATCH", "backups", { to, everyHours: 0, passphrase: "longer-than-ten" });
  await enter("/settings/cluster");
  await page.getByRole("button", { name: "Delete cluster…" }).click();
  await expect(page.getByText(/A final backup is written/)).toBeVisible();
  await page.getByRole("button", { name: "Request the code" }).click();
  await expect(page.getByLabel("Code", { exact: true })).toBeVisible();
});
