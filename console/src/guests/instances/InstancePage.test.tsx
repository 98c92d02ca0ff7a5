import { type Page, choose, dialogOf, expect, testWith } from "~/test/app";
import { Guests } from "../../../simulated/guests";

const test = testWith("guests");

const LIST = "/clusters/self/instances";

async function act(page: Page, instance: string, entry: string): Promise<void> {
  await page.getByRole("button", { name: `Actions for ${instance}` }).click();
  await page.getByRole("menuitem", { name: entry }).click();
}

test("a virtual machine of a custom size is created from a disk image", async ({
  page,
  enter,
  network,
}) => {
  await enter(`${LIST}?dialog=new-instance`);
  await page.getByLabel("Name").fill("mail");
  await choose(page, "Image", "debian-12");
  await page.getByLabel("Memory").fill("plenty");
  await page.getByRole("button", { name: "Create instance" }).click();
  await expect(page.getByLabel("Memory")).toHaveAccessibleDescription(/512 MiB/);
  await page.getByLabel("Memory").fill("2G");
  await dialogOf(page).getByText("More", { exact: true }).click();
  await choose(page, "Firmware", "UEFI");
  await choose(page, "Storage pool", "fast");
  await page.getByLabel("Attach volume scratch").click();
  await page.getByRole("button", { name: "Create instance" }).click();
  const [sent] = network.bodies("POST");
  expect(sent).toMatchObject({ memoryBytes: 2 ** 31, firmware: "uefi", pool: "fast" });
  expect(sent).not.toHaveProperty("flavor");
  await page.getByRole("link", { name: "mail", exact: true }).click();
  await expect(page.getByRole("row", { name: "mail-root" })).toContainText("root disk");
  await expect(page.getByRole("row", { name: "scratch" })).toBeVisible();
});

test("an edit sends only what changed, and a restart applies it", async ({
  page,
  enter,
  network,
}) => {
  await enter(LIST);
  await act(page, "wiki", "Edit…");
  await page.getByLabel("Name", { exact: true }).fill("docs");
  await page.getByLabel("Environment").fill("MODE");
  await page.getByRole("button", { name: "Save" }).click();
  expect(network.bodies("PATCH")).toEqual([{ name: "docs", environment: { TOKEN: null } }]);
  const docs = page.getByRole("row", { name: "docs" });
  await expect(docs).toContainText("Restart needed: environment");
  await docs.getByRole("button", { name: "Restart now" }).click();
  await expect(docs).not.toContainText("Restart needed");
});

test("a guest that shut itself down is started by a restart", async ({
  page,
  enter,
  network,
  cluster,
}) => {
  await new Guests(cluster).shutDown("builder");
  await enter(`${LIST}/builder`);
  await expect(page.getByText("lon-1 has no KVM")).toBeVisible();
  await page.getByRole("button", { name: "Actions for builder" }).first().click();
  await page.getByRole("menuitem", { name: /^Start/ }).click();
  await expect(page.getByText("Running", { exact: true })).toBeVisible();
  expect(network.requests.filter(({ path }) => path.endsWith(":restart"))).toHaveLength(1);
});

test("a migration is refused with its reason, cancelled, and done", async ({ page, enter }) => {
  await enter(LIST);
  const database = page.getByRole("row", { name: "database" });
  await act(page, "database", "Migrate…");
  await choose(page, "Target", "lon-1");
  await page.getByRole("button", { name: "Migrate", exact: true }).click();
  await expect(dialogOf(page)).toContainText("accelerator tcg instead of kvm");
  await choose(page, "Target", "Choose automatically");
  await page.getByRole("button", { name: "Migrate", exact: true }).click();
  await page.getByRole("button", { name: "Continue in background" }).click();
  await expect(database).toContainText("Migrating to ams-2");
  await page.getByRole("button", { name: "Show progress" }).click();
  await page.getByRole("button", { name: "Cancel the operation" }).click();
  await page.getByRole("button", { name: "Done" }).click();
  await expect(database).not.toContainText("ams-2");
  await act(page, "database", "Migrate…");
  await page.getByRole("button", { name: "Migrate", exact: true }).click();
  await page.getByRole("button", { name: "Done" }).click();
  await expect(database).toContainText("ams-2");
});

test("a deleted virtual machine returns with Undo", async ({ page, enter }) => {
  await enter(LIST);
  await act(page, "database", "Delete");
  await expect(page.getByText("database is in the trash")).toBeVisible();
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(page.getByRole("button", { name: "Actions for database" })).toBeVisible();
});

test("a container's new image is saved without a question", async ({ page, enter, cluster }) => {
  const imageOf = async () =>
    (await cluster.api<{ imageName: string }>("GET", "instances/wiki")).imageName;
  const before = await imageOf();
  await new Guests(cluster).upload("next", "archive");
  await enter(LIST);
  await act(page, "wiki", "Edit…");
  await choose(page, "Image", "next");
  await expect(dialogOf(page)).toContainText("go to the trash");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("wiki is changed").first()).toBeVisible();
  expect(await imageOf()).not.toBe(before);
});

test("an instance gets domains, with plain HTTP and with TLS passed through", async ({
  page,
  enter,
  cluster,
}) => {
  await enter(`${LIST}/wiki`);
  const domains = page.getByRole("table", { name: "Domains" });
  await page.getByRole("button", { name: "Add a domain" }).click();
  await page.getByLabel("Name").fill("wiki.example.org");
  await page.getByLabel("I agree to the terms of Let's Encrypt").click();
  await page.getByRole("switch", { name: "Allow plain HTTP" }).click();
  await page.getByRole("button", { name: "Add domain" }).click();
  await expect(domains).toContainText(/wiki.example.org.*ACME/);
  expect(await cluster.api("GET", "domains/wiki.example.org")).toMatchObject({
    port: 80,
    allowHttp: true,
  });
  await page.getByRole("button", { name: "Remove wiki.example.org" }).click();
  await page.getByRole("button", { name: "Remove domain" }).click();
  await expect(page.getByText("No domain yet")).toBeVisible();
  await page.getByRole("button", { name: "Add a domain" }).click();
  await page.getByLabel("Name").fill("mail.example.org");
  await choose(page, "Certificate", "Pass TLS through");
  await page.getByRole("button", { name: "Add domain" }).click();
  await expect(domains).toContainText(/mail.example.org.*The application's/);
});
