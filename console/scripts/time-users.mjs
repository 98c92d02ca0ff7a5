// Times the page of users for `./dev bench scale/lists`: node scripts/time-users.mjs URL TOKEN_FILE
// It prints a line for each step, with its name and seconds.
import { readFile } from "node:fs/promises";
import { chromium } from "@playwright/test";
import { chromium as launch, WIDE } from "../playwright.browser.ts";

const [baseURL, tokenFile] = process.argv.slice(2);
const browser = await chromium.launch(launch);
const page = await browser.newPage({
  baseURL,
  viewport: WIDE,
  ignoreHTTPSErrors: true,
  extraHTTPHeaders: { Authorization: `Bearer ${await readFile(tokenFile, "utf8")}` },
});
page.setDefaultTimeout(300_000);
const button = (name) => page.getByRole("button", { name });
const first = page.locator("tbody tr:first-child a");
const shows = (text) => page.getByText(text).first().waitFor();

async function time(name, work) {
  const began = performance.now();
  await work();
  process.stdout.write(`${name} ${(performance.now() - began) / 1000}\n`);
}

async function reorders(act) {
  const before = await first.getAttribute("href");
  await act();
  await page.locator(`tbody tr:first-child a:not([href="${before}"])`).waitFor();
}

try {
  await time("open", () => page.goto("/clusters/self/users").then(() => first.waitFor()));
  await time("sort", () =>
    reorders(() => page.locator("th button", { hasText: "Expires" }).click()),
  );
  await time("search", () => reorders(() => page.getByLabel("Search users").fill("user-2999")));
  await reorders(() => page.getByLabel("Search users").fill(""));
  await page.getByLabel("Select all").click();
  await time("export", () =>
    Promise.all([page.waitForEvent("download"), button("Export CSV").click()]),
  );
  await button("Extend…").click();
  await time("preview", () =>
    button("Preview")
      .click()
      .then(() => shows("would change")),
  );
  await time("extend", () =>
    button(/^Change up to/)
      .click()
      .then(() => button("Done").waitFor()),
  );
} finally {
  await browser.close();
}
