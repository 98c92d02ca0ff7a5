import { createHash } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { choose, dialogOf, expect, testWith } from "~/test/app";
import { Guests } from "../../../simulated/guests";

const test = testWith("noGuests");

test("a keypair and a network are created, and an instance gets both", async ({
  page,
  enter,
  cluster,
}) => {
  await enter("/clusters/self/secrets");
  const keypairs = page.getByRole("table", { name: "Keypairs" });
  await page.getByRole("button", { name: "New keypair" }).click();
  await page.getByLabel("Name").fill("ben");
  await page.getByLabel("Public key").fill("-----BEGIN OPENSSH PRIVATE KEY-----");
  await page.getByRole("button", { name: "Create keypair" }).click();
  await expect(page.getByLabel("Public key")).toHaveAccessibleDescription(/\.pub/);
  await page
    .getByLabel("Public key")
    .fill(`ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${"A".repeat(43)} ben@desk`);
  await page.getByRole("button", { name: "Create keypair" }).click();
  await expect(keypairs).toContainText("ben@desk");
  await page.getByRole("link", { name: "Networks", exact: true }).click();
  await page.getByRole("button", { name: "New network" }).click();
  await page.getByLabel("Name").fill("yard");
  await page.getByRole("button", { name: "Create network" }).click();
  const yard = page.getByRole("table", { name: "Networks" }).getByRole("row", { name: /^yard/ });
  await expect(yard).toContainText("10.201.0.0/16");

  await page.getByRole("link", { name: "Instances", exact: true }).click();
  await page.getByRole("button", { name: "New instance" }).first().click();
  await page.getByLabel("Name").fill("den");
  await choose(page, "Private network", "yard");
  await choose(page, "Keypair", "ben");
  await dialogOf(page).getByText("More", { exact: true }).click();
  await choose(page, "Runs on", "fra-2");
  await page.getByLabel("Environment").fill("MODE=production");
  await page.getByRole("button", { name: "Create instance" }).click();
  await expect(page.getByRole("row", { name: "den" })).toContainText(/10\.201\.\d+\.\d+/);
  const { address } = await cluster.api<{ address: string }>("GET", "instances/den");

  await page.getByRole("link", { name: "Networks", exact: true }).click();
  await yard.getByText("1 instance").click();
  await expect(yard).toContainText(address);
  await page.getByRole("button", { name: "Remove yard" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Remove", exact: true }).click();
  await expect(dialogOf(page)).toContainText("in use");
  await page.getByRole("button", { name: "Cancel" }).click();
  await page.getByRole("link", { name: "Secrets and keys", exact: true }).click();
  await page.getByRole("button", { name: "Remove ben" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Remove", exact: true }).click();
  await expect(dialogOf(page)).toContainText("in use");
});

test("an image is downloaded from a URL with its checksum", async ({
  page,
  enter,
  onTestFinished,
}) => {
  const disk = Buffer.from("QFI\u00fb and the rest of a disk", "latin1");
  const server = createServer((_, answer) => answer.end(disk)).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await enter("/clusters/self/images");
  await page.getByRole("button", { name: "Get an image" }).click();
  await page.getByLabel("Name").fill("trixie");
  await page.getByLabel("From").fill(`http://127.0.0.1:${port}/trixie.qcow2`);
  await page.getByRole("button", { name: "Get image" }).click();
  await expect(page.getByLabel("Checksum")).toHaveAccessibleDescription(/64 hexadecimal digits/);
  await page
    .getByLabel("Checksum")
    .fill(`sha512:${createHash("sha512").update(disk).digest("hex")}`);
  await page.getByRole("button", { name: "Get image" }).click();
  await expect(dialogOf(page)).toContainText("image trixie");
  await page.getByRole("button", { name: "Close" }).click();
  await expect(page.getByRole("table", { name: "Images" })).toContainText("trixie");
});

test("an instance gets a secret, which is then changed and cannot be deleted", async ({
  page,
  enter,
  cluster,
}) => {
  await cluster.api("POST", "secrets", { name: "db", generate: true });
  await cluster.api("POST", "secrets", { name: "spare", generate: true });
  await enter("/clusters/self/instances");
  await page.getByRole("button", { name: "New instance" }).first().click();
  await page.getByLabel("Name").fill("pg");
  await dialogOf(page).getByText("More", { exact: true }).click();
  await page.getByRole("button", { name: "Use a secret" }).click();
  await choose(page, "Secret 1", "db");
  await page.getByRole("button", { name: "Create instance" }).click();
  await expect(page.getByLabel("Variable or file 1")).toHaveAccessibleDescription(/DB_PASSWORD/);
  await page.getByLabel("Variable or file 1").fill("PASSWORD");
  await page.getByRole("button", { name: "Create instance" }).click();
  await expect(page.getByRole("row", { name: "pg" })).toBeVisible();

  await page.getByRole("link", { name: "Secrets and keys", exact: true }).click();
  const table = page.getByRole("table", { name: "Secrets" });
  await expect(table).toContainText("instance pg");
  await table.getByRole("button", { name: "Change" }).first().click();
  await expect(dialogOf(page)).toContainText("Instance pg restarts.");
  await page.getByLabel("Value").fill("hush");
  await page.getByRole("button", { name: "Change secret" }).click();
  await expect(table.getByRole("row", { name: /^db/ })).toContainText("2");
  await page.getByRole("button", { name: "Remove spare" }).click();
  await page.getByRole("button", { name: "Delete secret" }).click();
  await expect(table).not.toContainText("spare");
  await page.getByRole("button", { name: "Remove db" }).click();
  await expect(page.getByRole("button", { name: "Delete secret" })).toBeDisabled();
});

test("an image is pulled, a flavor is created, and an instance uses both", async ({
  page,
  enter,
  cluster,
}) => {
  await new Guests(cluster).trustWorkers();
  await enter("/clusters/self/secrets");
  await page.getByRole("button", { name: "New secret" }).click();
  await page.getByLabel("Name").fill("registry");
  await page.getByLabel("Value").fill("a token");
  await page.getByLabel("Registry user").fill("ci");
  await page.getByRole("button", { name: "Create secret" }).click();
  await expect(page.getByRole("table", { name: "Secrets" })).toContainText("ci");
  await page.getByRole("link", { name: "Images", exact: true }).click();
  await page.getByRole("button", { name: "Get an image" }).click();
  await page.getByLabel("Name").fill("nginx");
  await page.getByLabel("From").fill("a name with spaces");
  await page.getByRole("button", { name: "Get image" }).click();
  await expect(page.getByLabel("From")).toHaveAccessibleDescription(/nginx:stable/);
  await page.getByLabel("From").fill("docker.io/library/nginx:stable");
  await choose(page, "Login", "registry");
  await page.getByRole("button", { name: "Get image" }).click();
  await expect(dialogOf(page)).toContainText("image nginx");
  await page.getByRole("button", { name: "Close" }).click();
  await expect(page.getByRole("table", { name: "Images" })).toContainText("nginx");
  await page.getByRole("link", { name: "Flavors", exact: true }).click();
  await page.getByRole("button", { name: "New flavor" }).click();
  await page.getByLabel("Name").fill("tiny");
  await page.getByLabel("Memory").fill("lots");
  await page.getByRole("button", { name: "Create flavor" }).click();
  await expect(page.getByLabel("Memory")).toHaveAccessibleDescription(/512 MiB/);
  await page.getByLabel("Memory").fill("256 MiB");
  await page.getByRole("button", { name: "Create flavor" }).click();
  await expect(page.getByRole("table", { name: "Flavors" })).toContainText("256 MiB");

  await page.getByRole("link", { name: "Instances", exact: true }).click();
  await page.getByRole("button", { name: "New instance" }).first().click();
  await page.getByLabel("Name").fill("front");
  await choose(page, "Image", "nginx");
  await choose(page, "Flavor", "tiny");
  await page.getByRole("button", { name: "Create instance" }).click();
  await expect(page.getByRole("row", { name: "front" })).toContainText("nginx");

  await page.getByRole("link", { name: "Images", exact: true }).click();
  await page.getByRole("button", { name: "Remove nginx" }).click();
  await page.getByRole("button", { name: "Delete image" }).click();
  await expect(dialogOf(page)).toContainText("in use by 'front'");
  await page.getByRole("button", { name: "Keep it" }).click();
  await page.getByRole("button", { name: "Remove web" }).click();
  await page.getByRole("button", { name: "Delete image" }).click();
  await expect(page.getByRole("row", { name: /^web/ })).toHaveCount(0);
});

test("a deleted instance that failed shows its reason and its log", async ({
  page,
  enter,
  cluster,
}) => {
  await new Guests(cluster).recordFailure("shop-9", "fra-2", "It ended with code 1.");
  await enter("/clusters/self/instances");
  await page.getByText("Recent failures (1)").click();
  await expect(page.getByRole("row", { name: "shop-9" })).toContainText("code 1");
  await page.getByRole("button", { name: "Log of shop-9" }).click();
  await expect(dialogOf(page)).toContainText("listens on port 80");
});
