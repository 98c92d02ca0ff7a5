import { execFileSync } from "node:child_process";
import { type Page, choose, dialogOf, expect, testWith } from "~/test/app";
import { Guests } from "../../../simulated/guests";

const test = testWith("elastic");
const SHOP = "/elastic/shop";

test("an elastic cluster is created with a network, a bastion and a scaling metric", async ({
  page,
  enter,
}) => {
  await enter("/elastic");
  await page.getByRole("button", { name: "New elastic cluster" }).click();
  await page.getByLabel("Name", { exact: true }).fill("chat");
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
  await page.getByRole("link", { name: "chat" }).click();
  await expect(page.getByRole("table", { name: "Instances of chat" })).toContainText(
    /10\.200\.\d+\.\d+/,
  );
});

test("an image is deployed from a registry, and rolled back", async ({ page, enter, cluster }) => {
  await new Guests(cluster).trustWorkers();
  await enter(`${SHOP}?tab=versions`);
  await open(page, "New image…");
  await page.getByRole("switch", { name: "Pull from a registry" }).click();
  await page.getByRole("textbox", { name: "Image" }).fill("shop:2");
  await page.getByRole("button", { name: "Roll out" }).click();
  await expect(dialogOf(page)).toContainText("shop:2 is image");
  await cluster.advance(90_000);
  await page.getByRole("button", { name: "Close" }).click();
  const versions = page.getByRole("table", { name: "Versions of shop" });
  await expect(versions.getByRole("row", { name: /^2/ })).toContainText(/Current.*shop:2/);
  await versions.getByRole("button", { name: "Roll back…" }).click();
  await dialogOf(page).getByRole("button", { name: "Roll back" }).click();
  await expect(dialogOf(page)).toContainText("Wait for healthy instances");
  await page.getByRole("button", { name: "Close" }).click();
  await expect(versions.getByRole("row", { name: /^3/ })).toContainText(/web.*rollback to 1/);
});

test("a command runs in a new container", async ({ page, enter }) => {
  await enter(`${SHOP}?tab=runs`);
  await page.getByRole("button", { name: "Run…" }).click();
  await dialogOf(page).getByRole("textbox", { name: "Command" }).fill("php cron.php");
  await dialogOf(page).getByRole("button", { name: "Run" }).click();
  await expect(page.getByRole("table", { name: "Runs of shop" })).toContainText(
    /shop-run-1.*php cron.php/,
  );
});

test("a job is created without a port", async ({ page, enter }) => {
  await enter("/jobs");
  await page.getByRole("button", { name: "New job" }).first().click();
  await dialogOf(page).getByRole("textbox", { name: /^Name/ }).fill("nightly");
  await dialogOf(page)
    .getByRole("textbox", { name: /^Schedule/ })
    .fill("30 2 * * *");
  await dialogOf(page).getByRole("button", { name: "Create job" }).click();
  await expect(dialogOf(page)).toContainText("The job is ready to run");
  await page.getByRole("button", { name: "Close" }).click();
  await expect(page.getByRole("table", { name: "Jobs" })).toContainText(/nightly.*30 2 \* \* \*/);
  await page.getByRole("link", { name: "Services" }).click();
  await expect(page.getByRole("table", { name: "Services" })).not.toContainText("nightly");
});

test("the command of a cluster can be changed", async ({ page, enter }) => {
  await enter(SHOP);
  await open(page, "Command, variables and volumes…");
  await dialogOf(page).getByRole("textbox", { name: /^User/ }).fill("no such user");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(dialogOf(page)).toContainText("must be a user such as www-data");
  await dialogOf(page).getByRole("textbox", { name: /^User/ }).fill("www-data");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(dialogOf(page)).toContainText("Wait for healthy instances");
});

test("rebalancing can be turned off", async ({ page, enter }) => {
  await enter(SHOP);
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
  await enter(SHOP);
  const shop = page.getByRole("main");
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
  await expect(shop).toContainText("Fixed at 7 instances.");
});

test("a load can be simulated before saving", async ({ page, enter }) => {
  await enter(SHOP);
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
  await enter(SHOP);
  const shop = page.getByRole("main");
  await expect(shop).toContainText("ssh -J");
  await expect(shop).toContainText(/Names in its network\s*shop/);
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
  await enter(SHOP);
  await open(page, "Load balancer…");
  await page.getByLabel("Request time-out").fill("5");
  await page.getByLabel("Check interval").fill("7");
  await page.getByRole("switch", { name: "Sticky sessions" }).click();
  await page.getByLabel("Trusted proxies").fill("192.0.2.0/24, 2001:db8::/32");
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("shop is changed")).toBeVisible();
  await open(page, "Load balancer…");
  await expect(page.getByLabel("Request time-out")).toHaveValue("5");
  await expect(page.getByLabel("Check interval")).toHaveValue("7");
  await expect(page.getByRole("switch", { name: "Sticky sessions" })).toHaveAttribute(
    "aria-checked",
    "true",
  );
  await expect(page.getByLabel("Trusted proxies")).toHaveValue("192.0.2.0/24\n2001:db8::/32");
});

test("an elastic cluster's domains are removed and added", async ({ page, enter, cluster }) => {
  const { id } = await new Guests(cluster).elastic("shop");
  for (const name of ["shop.example.org", "www.example.org"]) {
    await cluster.api("POST", `/v1/clusters/shop/${id}/domains`, { name, agree: true });
  }
  await cluster.advance(1000);
  const own = selfSigned("own.example.org");
  await enter(SHOP);
  await page.getByRole("button", { name: "Domains" }).click();
  const add = page.getByRole("button", { name: "Add domain" });
  const domains = page.getByRole("table", { name: "Domains" });
  await expect(domains.getByRole("row", { name: /^www.example.org/ })).toContainText("192.0.2.7");
  await page.getByRole("button", { name: "Remove www.example.org" }).click();
  await page.getByRole("button", { name: "Remove domain" }).click();
  await expect(domains).not.toContainText("www.example.org");
  await page.getByRole("button", { name: "Add a domain" }).click();
  await page.getByLabel("Name").fill("new.example.org");
  await expect(add).toHaveAttribute("aria-disabled", "true");
  await page.getByLabel("I agree to the terms of Let's Encrypt").click();
  await add.click();
  await expect(domains).toContainText("new.example.org");
  await expect(domains.getByRole("row", { name: /^new.example.org/ })).toContainText("192.0.2.7");
  await open(page, "Add a domain…");
  await page.getByLabel("Name").fill("own.example.org");
  await choose(page, "Certificate", "I have one");
  await page.getByRole("textbox", { name: "Certificate" }).fill("nonsense");
  await page.getByLabel("Its key").fill(own.key);
  await add.click();
  await expect(dialogOf(page)).toContainText("it contains no readable certificate");
  await page.getByRole("textbox", { name: "Certificate" }).fill(own.certificate);
  await add.click();
  await expect(domains).toContainText("own.example.org");
  const ordered = domains.getByRole("row", { name: /^new.example.org/ });
  await expect(ordered).toContainText("ACME");
  await page.getByRole("button", { name: "Edit new.example.org" }).click();
  await page.getByRole("switch", { name: "Replace the certificate" }).click();
  await page.getByRole("textbox", { name: "Certificate" }).fill(own.certificate);
  await page.getByLabel("Its key").fill(own.key);
  await page.getByRole("button", { name: "Save" }).click();
  await expect(dialogOf(page)).toContainText("is not valid for new.example.org");
  const renewed = selfSigned("new.example.org");
  await page.getByRole("textbox", { name: "Certificate" }).fill(renewed.certificate);
  await page.getByLabel("Its key").fill(renewed.key);
  await page.getByRole("button", { name: "Save" }).click();
  await expect(ordered).toContainText(/Your own.*Redirected/);
  await page.getByRole("button", { name: "Edit new.example.org" }).click();
  await page.getByRole("switch", { name: "Allow plain HTTP" }).click();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(ordered).toContainText(/Your own.*Allowed/);
  for (const redirectTo of ["example.net", ""]) {
    await page.getByRole("button", { name: "Edit new.example.org" }).click();
    await page.getByLabel("Redirect to").fill(redirectTo);
    await page.getByRole("button", { name: "Save" }).click();
    await expect(ordered).toContainText(redirectTo ? /example\.net/ : /Allowed(?!.*example\.net)/);
  }
});

test("the fleet leads to the list, the list to a cluster, and that to its instances", async ({
  page,
  enter,
}) => {
  await enter("/");
  await page.getByRole("link", { name: "1 service" }).click();
  await expect(page.getByRole("row", { name: /^shop/ })).toContainText(
    /Active.*2 running.*2 healthy, 2 desired.*:80.*Complete/,
  );
  await page.getByRole("link", { name: "shop" }).click();
  await expect(page.getByRole("row", { name: /^shop-1/ })).toContainText("Healthy");
  await page.getByRole("link", { name: "shop-1" }).click();
  await expect(page.getByRole("heading", { name: "shop-1" })).toBeVisible();
  await page.getByRole("link", { name: "shop", exact: true }).click();
  await open(page, "Delete");
  await expect(page.getByText("No elastic cluster yet")).toBeVisible();
});

test("a new cluster takes a full DNS name and orders its certificate", async ({
  page,
  enter,
  cluster,
}) => {
  await cluster.api(
    "PATCH",
    `/v1/clusters/shop/${(await new Guests(cluster).elastic("shop")).id}`,
    { port: 8000 },
  );
  await enter("/elastic");
  await page.getByRole("button", { name: "New elastic cluster" }).click();
  await page.getByLabel("Name", { exact: true }).fill("blog");
  await page.getByLabel("DNS name").fill("my blog.example.org");
  await page.getByRole("button", { name: "Create cluster" }).click();
  await expect(page.getByLabel("DNS name")).toHaveAccessibleDescription(
    /such as shop or shop.example.org/,
  );
  await page.getByLabel("DNS name").fill("https://Blog.example.org/");
  await page.getByLabel("Get a certificate for it").click();
  await page.getByRole("button", { name: "Create cluster" }).click();
  await expect(dialogOf(page)).toContainText(/instances are healthy/);
  await page.getByRole("button", { name: "Close" }).click();
  await expect(page.getByRole("row", { name: /^blog/ })).toContainText("blog.example.org");
  await page.getByRole("link", { name: "blog" }).click();
  await page.getByRole("button", { name: "Domains" }).click();
  await expect(page.getByRole("row", { name: /^blog.example.org/ })).toContainText("ACME");
});

test("the charts show the master's history and follow it", async ({ page, enter, cluster }) => {
  const values = { desired: 2, healthy: 2, load: 0.4, requests: 1200, errors: 6 };
  await new Guests(cluster).recordMetrics("shop", 5, () => values);
  await enter(SHOP);
  const chart = (name: string) => page.getByRole("figure", { name });
  await expect(chart("Load")).toContainText("Average 40 %");
  await expect(chart("Requests")).toContainText("Per second 1.2K");
  await expect(chart("Errors")).toContainText(/Per second 6.*0.5 % of all/);
  await new Guests(cluster).recordMetrics("shop", 5, () => ({ ...values, errors: 120 }));
  await cluster.advance(1000);
  await expect(chart("Errors")).toContainText("10 % of all");
  await cluster.api(
    "PATCH",
    `/v1/clusters/shop/${(await new Guests(cluster).elastic("shop")).id}`,
    { fixedSize: 3 },
  );
  await expect(chart("Size")).toContainText(/Desired 3.*Healthy 3.*From 2 to 3/);
});

test("the logs of all instances are merged, searched and narrowed to one", async ({
  page,
  enter,
}) => {
  await enter(`${SHOP}?tab=logs`);
  const log = page.getByRole("log");
  await expect(log).toContainText("shop-1 | nginx listens on port 80");
  await expect(log).toContainText("shop-2 | nginx listens on port 80");
  await choose(page, "Instance", "shop-2");
  await expect(log).toHaveText(/^[\d :-]+ shop-2 \| nginx listens on port 80$/);
  await page.getByLabel("Search the logs").fill("apache");
  await expect(page.getByText("No line matches.")).toBeVisible();
});

test("a snapshot of an instance is rolled out, first to one instance", async ({
  page,
  enter,
  cluster,
}) => {
  await enter(SHOP);
  await open(page, "Update from a snapshot…");
  await page.getByLabel("Name of the image").fill("patched");
  await page.getByRole("button", { name: "Take snapshot" }).click();
  await expect(page.getByRole("combobox", { name: "Image" })).toContainText("patched");
  await choose(page, "Running instances", "Replace one, and wait");
  await page.getByRole("button", { name: "Roll out" }).click();
  await page.getByRole("button", { name: "Close" }).click();
  const rollout = page.getByRole("region", { name: "Roll-out" });
  await cluster.advance(30_000); // the canary must stay healthy, and an old instance must leave
  await expect(rollout).toContainText(/1 instance is outdated.*1 of 2 instances/);
  await page.getByRole("button", { name: "Replace them…" }).click();
  await page.getByRole("button", { name: "Roll out" }).click();
  await page.getByRole("button", { name: "Close" }).click();
  await expect(rollout).toContainText("Rolling out patched");
  await cluster.advance(30_000);
  await expect(rollout).toHaveCount(0);
  await expect(page.getByRole("table", { name: "Instances of shop" })).not.toContainText("web");
  await page.getByRole("button", { name: "Roll-outs" }).click();
  await expect(page.getByRole("row", { name: /Succeeded/ })).toHaveCount(3);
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
