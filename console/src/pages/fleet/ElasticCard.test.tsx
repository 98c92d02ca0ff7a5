import { execFileSync } from "node:child_process";
import { type Page, choose, dialogOf, expect, testWith } from "~/test/app";
import { Guests } from "../../../simulated/guests";

const test = testWith("elastic");

test("an elastic cluster is created with a network, a bastion and a scaling metric", async ({
  page,
  enter,
}) => {
  await enter("/");
  await page.getByRole("button", { name: "New elastic cluster" }).click();
  await page.getByLabel("Name").fill("chat");
  await page.getByLabel("Load balancer port").fill("8000");
  await choose(page, "Scaling metric", "Connections");
  await page.getByRole("button", { name: "Create cluster" }).click();
  await expect(page.getByLabel("Capacity per instance")).toHaveAccessibleDescription(
    /connections:500/,
  );
  await page.getByLabel("Capacity per instance").fill("300");
  await expect(dialogOf(page)).toContainText(/Your workers have room for \d+ more/);
  await dialogOf(page).getByText("More", { exact: true }).click();
  const bastion = page.getByRole("switch", { name: "Bastion" });
  await expect(bastion).toBeDisabled();
  await expect(dialogOf(page)).toContainText("It needs a private network and a keypair.");
  await choose(page, "Private network", "back");
  await choose(page, "Keypair", "anna");
  await bastion.click();
  await choose(page, "Image of the bastion", "web");
  await page.getByRole("button", { name: "Create cluster" }).click();
  await expect(dialogOf(page)).toContainText(/instances are healthy/);
  await page.getByRole("button", { name: "Close" }).click();
  const chat = page.getByRole("article").filter({ hasText: "chat" });
  await expect(chat).toContainText(/10\.200\.\d+\.\d+/);
});

test("rebalancing can be turned off", async ({ page, enter }) => {
  await enter("/");
  await open(page, "Scaling…");
  const rebalance = page.getByRole("switch", { name: "Rebalance" });
  await expect(rebalance).toHaveAttribute("aria-checked", "true");
  await rebalance.click();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("shop is changed")).toBeVisible();
  await open(page, "Scaling…");
  await expect(rebalance).toHaveAttribute("aria-checked", "false");
});

test("an elastic cluster's size settings are validated and applied", async ({ page, enter }) => {
  await enter("/");
  const shop = page.getByRole("article").filter({ hasText: "shop" });
  await open(page, "Scaling…");
  await page.getByLabel("Max").fill("1");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByLabel("Max")).toHaveAccessibleDescription(
    /This field cannot be less than the minimum size/,
  );
  await page.getByLabel("Max").fill("8");
  await choose(page, "There are", "A fixed number");
  await page.getByLabel("Instances", { exact: true }).fill("7");
  await choose(page, "Scaling metric", "Requests");
  await page.getByLabel("Capacity per instance").fill("100");
  await page.getByLabel("Schedules").fill("mon 8-18 6");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByLabel("Schedules")).toHaveAccessibleDescription(/Europe.Berlin/);
  await page.getByLabel("Schedules").fill("sat 22:00-02:00 4\n");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("shop is changed")).toBeVisible();
  await expect(shop).toContainText("7Fixed");
});

test("a load can be simulated before saving", async ({ page, enter }) => {
  await enter("/");
  await open(page, "Scaling…");
  await dialogOf(page).getByText("Try a load", { exact: true }).click();
  await page.getByLabel("At first").fill("1");
  await page.getByLabel("After ten minutes").fill("2.5");
  await page.getByRole("button", { name: "Simulate" }).click();
  await expect(dialogOf(page)).toContainText(
    /After 10:00.*4: Its instances are 100 % busy.*After 10:40.*5: /,
  );
});

test("an elastic cluster is given another network and no bastion", async ({ page, enter }) => {
  await enter("/");
  const shop = page.getByRole("article").filter({ hasText: "shop" });
  await expect(shop).toContainText("ssh -J");
  await open(page, "Network and keys…");
  await expect(dialogOf(page)).toContainText("Running instances keep their network and key");
  await choose(page, "Private network", "None");
  await expect(page.getByRole("switch", { name: "Bastion" })).toBeDisabled();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(dialogOf(page)).toContainText("Only instances created from now on");
  await page.getByRole("button", { name: "Close" }).click();
  await expect(shop).not.toContainText("ssh -J");
});

test("the settings of a load balancer are saved", async ({ page, enter }) => {
  await enter("/");
  await open(page, "Load balancer…");
  await page.getByLabel("Request time-out").fill("5");
  await page.getByLabel("Trusted proxies").fill("192.0.2.0/24, 2001:db8::/32");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("shop is changed")).toBeVisible();
  await open(page, "Load balancer…");
  await expect(page.getByLabel("Request time-out")).toHaveValue("5");
  await expect(page.getByLabel("Trusted proxies")).toHaveValue("192.0.2.0/24\n2001:db8::/32");
});

test("an elastic cluster's domains are removed and added", async ({ page, enter, cluster }) => {
  const { id } = await new Guests(cluster).elastic("shop");
  for (const name of ["shop.example.org", "www.example.org"]) {
    await cluster.api("POST", `/v1/clusters/shop/${id}/domains`, { name, agree: true });
  }
  await cluster.advance(1000);
  const own = selfSigned("own.example.org");
  await enter("/");
  await open(page, "Domains…");
  const add = page.getByRole("button", { name: "Add domain" });
  const domains = dialogOf(page).getByRole("table", { name: "Domains" });
  await expect(domains.getByRole("row", { name: /^www.example.org/ })).toContainText("192.0.2.7");
  await page.getByRole("button", { name: "Remove www.example.org" }).click();
  await expect(domains).not.toContainText("www.example.org");
  await page.getByLabel("Name").fill("new.example.org");
  await expect(add).toHaveAttribute("aria-disabled", "true");
  await page.getByLabel("I agree to the terms of Let's Encrypt").click();
  await add.click();
  await expect(domains).toContainText("new.example.org");
  await page.getByLabel("Name").fill("own.example.org");
  await choose(page, "Certificate", "I have one");
  await page.getByRole("textbox", { name: "Certificate" }).fill("nonsense");
  await page.getByLabel("Its key").fill(own.key);
  await add.click();
  await expect(dialogOf(page)).toContainText("it contains no readable certificate");
  await page.getByRole("textbox", { name: "Certificate" }).fill(own.certificate);
  await add.click();
  await expect(domains).toContainText("own.example.org");
});

function selfSigned(name: string): { key: string; certificate: string } {
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout - -subj /CN=${name} -addext subjectAltName=DNS:${name}`;
  const pem = execFileSync("openssl", request.split(" "), { encoding: "utf8", stdio: "pipe" });
  const split = pem.indexOf("-----BEGIN CERTIFICATE-----");
  return { key: pem.slice(0, split), certificate: pem.slice(split) };
}

async function open(page: Page, item: string): Promise<void> {
  await page.getByRole("button", { name: "Actions for shop" }).click();
  await page.getByRole("menuitem", { name: item }).click();
}
