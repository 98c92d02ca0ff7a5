import { PHONE, WIDE } from "../playwright.browser";
import { Guests } from "../simulated/guests";
import { choose, dialogOf, expect, test } from "./app";
import { checkThemes } from "./axe";
import { sideways } from "./page";

test.use({ seed: "elastic" });

const HISTORY = [
  { minutes: 260, from: 2, to: 4, why: "From 08:00 to 18:00 there are at least 4." },
  { minutes: 52, from: 4, to: 3, why: "Its instances are 11 % busy, less than 20 %." },
  { minutes: 4, from: 3, to: 2, why: "Its instances are 11 % busy, less than 20 %." },
];

const PAGES = [
  "/",
  "/projects",
  "/services",
  "/jobs",
  "/elastic",
  "/elastic/shop",
  "/elastic/shop?tab=domains",
  "/elastic/shop?tab=logs",
  "/elastic/shop?tab=versions",
  "/elastic/shop?tab=rollouts",
  "/elastic?dialog=new-elastic",
  "/clusters/self/images",
  "/clusters/self/secrets",
];

test("an elastic cluster is created, gets another image, and is deleted", async ({
  page,
  enter,
  cluster,
}) => {
  await enter("/");
  // The form picks its default image from the data that is loaded when it opens.
  await expect(page.getByText(/^\d+ clusters?$/)).toBeVisible();
  await page.getByRole("link", { name: "Elastic clusters", exact: true }).click();
  await expect(page.getByRole("table", { name: "Elastic clusters" })).toBeVisible();
  const web = page.getByRole("row", { name: /^web/ });
  await page.getByRole("button", { name: "New elastic cluster" }).click();
  await page.getByLabel("Name", { exact: true }).fill("web");
  await page.getByLabel("Load balancer port").fill("0");
  await page.getByRole("button", { name: "Create cluster" }).click();
  await expect(dialogOf(page)).toContainText("A number from 1 to 65535.");
  await page.getByLabel("Load balancer port").fill("8000");
  // An error in a collapsed section opens it.
  const more = dialogOf(page).getByText("More", { exact: true });
  await more.click();
  await page.getByLabel("TLS port").fill("70000");
  await more.click();
  await page.getByRole("button", { name: "Create cluster" }).click();
  await expect(page.getByLabel("TLS port")).toBeFocused();
  await page.getByLabel("TLS port").fill("443");
  await page.getByRole("button", { name: "Create cluster" }).click();
  await expect(dialogOf(page)).toContainText(/instances are healthy/);
  await page.getByRole("button", { name: "Close" }).click();
  await expect(web).toContainText(":8000");
  await new Guests(cluster).upload("patched", "archive");
  await page.getByRole("button", { name: "Actions for web" }).click();
  await page.getByRole("menuitem", { name: "New image…" }).click();
  await choose(page, "Image", "patched");
  await page.getByRole("button", { name: "Roll out" }).click();
  await expect(dialogOf(page)).toContainText(/instances are healthy/);
  await page.getByRole("button", { name: "Close" }).click();
  await page.getByRole("button", { name: "Actions for web" }).click();
  await page.getByRole("menuitem", { name: "Delete" }).click();
  await expect(web).toHaveCount(0);
});

test("a pasted Compose file becomes a project", async ({ page, enter, cluster }) => {
  await new Guests(cluster).trustWorkers();
  await enter("/projects?dialog=deploy-project");
  await page.getByLabel("Project name").fill("wiki");
  await page
    .getByRole("textbox", { name: "Compose file" })
    .fill("services:\n  app: { image: web, restart: always }");
  await page.getByRole("button", { name: "Show plan" }).click();
  await expect(page.getByRole("region", { name: "Plan" })).toBeFocused();
  await checkThemes(page, "a project's plan");
  await page.getByRole("button", { name: "Deploy", exact: true }).click();
  await expect(dialogOf(page)).toContainText("Deploy project wiki");
  await cluster.advance(30_000);
  await page.getByRole("button", { name: "Done" }).click();
  await page.getByRole("link", { name: "wiki" }).click();
  await expect(page.getByRole("table", { name: "Services of wiki" })).toContainText("1 of 1");
  await checkThemes(page, "a project");
});

test("an elastic cluster's chart explains its scaling decisions", async ({
  page,
  enter,
  cluster,
}) => {
  await new Guests(cluster).recordDecisions("shop", HISTORY);
  await enter("/elastic/shop?period=1d");
  const shop = page.getByRole("main");
  const latest = shop.getByRole("button", { name: /^From 3 to 2, \d+ min ago: / });
  await latest.focus();
  await latest.press("ArrowLeft");
  await expect(shop.getByRole("button", { name: /^From 4 to 3/ })).toBeFocused();
  await expect(shop.getByRole("paragraph").filter({ hasText: "From 4 to 3" })).toBeVisible();
  await expect(shop).toContainText(/ssh -J root@\S+:\d+/);
});

test("the pages of guests and elastic clusters pass axe and fit a phone", async ({
  page,
  enter,
  cluster,
}) => {
  await new Guests(cluster).recordDecisions("shop", HISTORY);
  const { id } = await new Guests(cluster).elastic("shop");
  await cluster.api("POST", `/v1/clusters/shop/${id}/domains`, {
    name: "a-long-name.for-the-shop.example.org",
    agree: true,
  });
  await cluster.api("PATCH", `/v1/clusters/shop/${id}`, {
    environment: { VERSION: "2" },
    rollout: { mode: "lazy" },
  });
  await cluster.pace(false);
  const devtools = await page.context().newCDPSession(page);
  const emulatePhone = async (enabled: boolean) => {
    await devtools.send("Emulation.setTouchEmulationEnabled", { enabled });
    await page.setViewportSize(enabled ? PHONE : WIDE);
    await page.waitForFunction((on) => matchMedia("(pointer: coarse)").matches === on, enabled);
  };
  for (const path of PAGES) {
    await enter(path);
    await expect(dialogOf(page)).toHaveCount(path.includes("dialog=") ? 1 : 0);
    await expect(page.getByRole("status", { name: "Loading", includeHidden: true })).toHaveCount(0);
    await checkThemes(page, path);
    await emulatePhone(true);
    expect.soft(await page.evaluate(sideways), path).toBe(0);
    await emulatePhone(false);
  }
});
