// TODO(#31): move the remaining tests to ./app, then delete this file and the mock.
import { test as base, expect, type Page } from "@playwright/test";
import { recordToasts } from "./toasts";

export { expect };
export { choose, dialogOf, row } from "./page";
export { expectToast } from "./toasts";
export type { Page };

interface Fixtures {
  /** The mock world's name: its prefix selects the seed data, the rest is unique to the test. */
  world: string;
  /** Injects a fault or a change into the mock: see mock/control.ts. */
  bend(body: Record<string, unknown>): Promise<void>;
  /** Opens a page of the console as a signed-in administrator. */
  enter(path: string): Promise<void>;
}

let count = 0;
const account = { name: "admin", password: "partridge-42" };

/** Each test gets its own mock world and fails if the browser logs an error. */
export const test = base.extend<Fixtures>({
  world: ["usual", { option: true }],

  page: async ({ page, context, world, baseURL }, give) => {
    count += 1;
    const name = `${world}-${process.pid}-${count}`;
    await context.addCookies([{ name: "covey_mock", value: name, url: baseURL ?? "" }]);
    const errors: string[] = [];
    page.on("pageerror", (error) => errors.push(error.message));
    page.on("console", (message) => {
      if (message.type() === "error" && !message.text().startsWith("Failed to load resource")) {
        errors.push(message.text());
      }
    });
    await recordToasts(page);
    await give(page);
    // An open page would reconnect and so create the world again.
    await page.close();
    const ended = await context.request.delete("/mock");
    expect(errors).toEqual([]);
    expect(await ended.json()).toEqual({ broken: [] });
  },

  bend: async ({ page }, give) => {
    await give(async (body) => {
      await page.request.post("/mock", { data: body });
    });
  },

  enter: async ({ page }, give) => {
    await give(async (path) => {
      expect((await page.request.post("/v1/session", { data: account })).ok()).toBe(true);
      await page.goto(path);
      await expect(page.getByTitle("Changes are shown as they happen.")).toBeVisible();
    });
  },
});
