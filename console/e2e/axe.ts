import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type Axe from "axe-core";
import { type Page, expect } from "./app";

declare const axe: typeof Axe;

const SOURCE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** Runs axe on the page as it is now: all rules, or the given ones. */
export async function check(page: Page, what: string, rules?: string[]): Promise<void> {
  if (await page.evaluate(() => typeof axe === "undefined")) {
    await page.evaluate(SOURCE);
    await page.evaluate(disableTransitions);
  }
  expect.soft(await page.evaluate(violations, rules), what).toEqual([]);
}

/** The themes differ only in colors, so the dark one needs only the contrast rule. */
export async function checkThemes(page: Page, what: string): Promise<void> {
  await check(page, `${what}, light`);
  await page.emulateMedia({ colorScheme: "dark" });
  await check(page, `${what}, dark`, ["color-contrast"]);
  await page.emulateMedia({ colorScheme: "light" });
}

/** Without this, axe may read a color between the two themes. Runs in the page. */
function disableTransitions(): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync("*, ::before, ::after { transition: none !important }");
  document.adoptedStyleSheets.push(sheet);
}

/** Runs in the page. */
async function violations(runOnly: string[] | undefined): Promise<string[]> {
  // Focus guards hold the focus only briefly, to keep it inside a popup. Open menus are at the end
  // of the document, outside its landmarks.
  const exclude = ["[data-base-ui-focus-guard]", "[role=menu]"];
  const found = await axe.run({ exclude }, { runOnly, resultTypes: ["violations"] });
  return found.violations.map((v) => `${v.id}: ${v.nodes.map((n) => n.target).join(", ")}`);
}
