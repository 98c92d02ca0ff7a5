import { type Page, expect, test } from "@playwright/test";
import { check } from "../axe";
import { choose } from "../page";
import { requireEnv } from "./environment";

// GuestInBrowserTest starts a cluster of one node that has the image "tiny".
const status = (page: Page) => page.getByRole("main").getByRole("status");
const terminal = (page: Page) => page.getByRole("group", { name: "Serial terminal" });
const display = (page: Page) => page.getByRole("group", { name: "Display" }).locator("canvas");

test("a virtual machine is created and used through both consoles", async ({ page, context }) => {
  const errors: string[] = [];
  page.on("pageerror", (error) => errors.push(error.message));
  page.on("console", (message) => {
    if (message.type() === "error" && !message.text().startsWith("Failed to load resource")) {
      errors.push(message.text());
    }
  });
  await page.goto("/clusters/self/instances?dialog=new-instance");
  await page.getByLabel("Administrator").fill("admin");
  await page.getByLabel("Password").fill(requireEnv("COVEY_PASSWORD"));
  await page.getByRole("button", { name: "Log in" }).click();
  await page.getByLabel("Name").fill("demo");
  await choose(page, "Image", "tiny");
  await page.getByLabel("Memory").fill("128M");
  await page.getByLabel("Disk", { exact: true }).fill("128M");
  await page.getByRole("button", { name: "Create instance" }).click();
  await page.getByRole("link", { name: "demo" }).click();

  await test.step("the serial console has a shell", async () => {
    await page.getByRole("button", { name: "Serial" }).click();
    await awaitShell(page, "first");
    await run(page, String.raw`printf '\033[38;2;255;200;3m%s\033[0m\n' colo"u"red`);
    await expect(terminal(page).getByText("coloured")).toHaveCSS("color", "rgb(255, 200, 3)");
    await check(page, "serial console");
  });

  await test.step("a second viewer takes over, and the first reconnects", async () => {
    const other = await context.newPage();
    await other.goto(page.url());
    await expect(status(page)).toContainText("Another viewer has taken over");
    await page.getByRole("button", { name: "Reconnect" }).click();
    await expect(status(other)).toContainText("Another viewer has taken over");
    await other.close();
  });

  await test.step("the display shows a shell that receives keystrokes", async () => {
    await awaitShell(page, "second");
    await run(page, "setsid sh -c 'exec sh -l </dev/tty1 >/dev/tty1 2>&1' & echo star''ted");
    await expect(terminal(page)).toContainText("started");
    await page.getByRole("button", { name: "Display" }).click();
    await expect.poll(() => litPixels(page)).toBeGreaterThan(0);
    const before = await litPixels(page);
    await expect(display(page)).toBeFocused();
    await page.keyboard.type("uname -srm; free -m; df -h; ip a; cd /data; touch typed\n", {
      delay: 30,
    });
    await expect.poll(() => litPixels(page)).toBeGreaterThan(5 * before);
    await check(page, "display");
    await page.setViewportSize({ width: 1440, height: 1328 });
    await page.screenshot({ path: test.info().outputPath("display.png") });
    await page.keyboard.press("Control+]");
    await expect(status(page)).toBeFocused();
  });

  await test.step("the page shows that its disk has grown", async () => {
    await page.getByRole("button", { name: "Actions for demo-root" }).click();
    await page.getByRole("menuitem", { name: "Resize…" }).click();
    await page.getByLabel("New size").fill("256M");
    await page.getByRole("button", { name: "Resize volume" }).click();
    await expect(page.getByRole("definition").filter({ hasText: "256 MiB" })).toBeVisible();
  });

  await test.step("Ctrl+Alt+Del reboots the machine", async () => {
    const before = await litPixels(page);
    await page.getByRole("button", { name: "Send Ctrl+Alt+Del" }).click();
    await expect.poll(() => litPixels(page)).toBeLessThan(before / 2);
    await page.getByRole("button", { name: "Serial" }).click();
    await awaitShell(page, "third");
    await run(page, "ls /data");
    await expect(terminal(page)).toContainText("typed");
  });

  await test.step("the console reconnects after a restart", async () => {
    const reconnected = page.waitForResponse((r) => r.url().endsWith("/console") && r.ok());
    await page.getByRole("button", { name: "Actions for demo", exact: true }).click();
    await page.getByRole("menuitem", { name: "Restart" }).click();
    await reconnected;
    await awaitShell(page, "fourth");
  });
  expect(errors).toEqual([]);
});

async function run(page: Page, command: string): Promise<void> {
  await terminal(page).getByRole("textbox").focus();
  await page.keyboard.insertText(command);
  await page.keyboard.press("Enter");
}

/** A guest that is still booting drops its input. */
async function awaitShell(page: Page, word: string): Promise<void> {
  await expect(status(page)).toHaveText("Connected");
  await expect(async () => {
    await run(page, `echo ${word}-$((6 * 7))`);
    await expect(terminal(page)).toContainText(`${word}-42`, { timeout: 3000 });
  }).toPass({ timeout: 120_000 });
}

function litPixels(page: Page): Promise<number> {
  return display(page).evaluate((canvas: HTMLCanvasElement) => {
    const image = canvas
      .getContext("2d")
      ?.getImageData(0, 0, canvas.width || 1, canvas.height || 1);
    return image?.data.filter((value, i) => i % 4 === 0 && value > 0).length ?? 0;
  });
}
