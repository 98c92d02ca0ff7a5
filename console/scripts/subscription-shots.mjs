// Takes pictures of the subscription pages that TranslatedPagesTest has saved, at phone width:
// node scripts/subscription-shots.mjs PAGES OUT. Fails if a page overflows or lacks its logo.
import { readFileSync, readdirSync } from "node:fs";
import { chromium } from "@playwright/test";

const [pages, out] = process.argv.slice(2);
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--no-sandbox", "--disable-gpu"],
});
try {
  await Promise.all(readdirSync(pages).map(capture));
} finally {
  await browser.close();
}

async function capture(file) {
  const page = await browser.newPage({ viewport: { width: 360, height: 740 } });
  const response = JSON.parse(readFileSync(`${pages}/${file}`, "utf8"));
  await page.route("**", (route) => route.fulfill(response));
  await page.goto("https://vpn.example/");
  const path = `${out}/subscription-${file.replace(".json", ".png")}`;
  await page.screenshot({ path, fullPage: true });
  // The narrowest phones, with every section open.
  await page.setViewportSize({ width: 320, height: 568 });
  const fault = await page.evaluate(async () => {
    document.querySelectorAll("details").forEach((each) => each.setAttribute("open", ""));
    await document.querySelector("img").decode();
    const boxes = [...document.querySelectorAll("html, section, dl")];
    return boxes.find((box) => box.scrollWidth > box.clientWidth)?.localName;
  });
  if (fault !== undefined) {
    throw new Error(`${file}: the content of <${fault}> overflows horizontally.`);
  }
  console.log(`wrote ${path}`);
}
