import { test as base, expect, type Page } from "@playwright/test";
import { ACCOUNT, Cluster } from "../simulated/cluster";
import { SEEDS, type SeedName } from "../simulated/seeds";
import { recordToasts } from "./toasts";
import { openSession } from "./session";

export { expect };
export { choose, dialogOf, row } from "./page";
export { expectToast } from "./toasts";
export type { Page };

interface Fixtures {
  /** What the cluster starts with: see simulated/seeds. */
  seed: SeedName;
  /** Injects faults, and calls the API as another client. Its time follows real time. */
  cluster: Cluster;
  /** Opens a page of the console as a signed-in administrator. */
  enter(path: string): Promise<void>;
}

/** Each test gets its own cluster, and fails if the browser or the cluster logs an error. */
export const test = base.extend<Fixtures>({
  seed: ["usual", { option: true }],

  cluster: async ({ seed, baseURL }, give) => {
    const cluster = await Cluster.create(baseURL ?? "", SEEDS[seed]);
    await cluster.pace(true);
    await give(cluster);
    expect(await cluster.delete()).toEqual([]);
  },

  page: async ({ page, context, cluster, baseURL }, give) => {
    await context.addCookies([{ name: "covey_cluster", value: cluster.name, url: baseURL ?? "" }]);
    const errors: string[] = [];
    page.on("pageerror", (error) => errors.push(error.message));
    page.on("console", (message) => {
      if (message.type() === "error" && !message.text().startsWith("Failed to load resource")) {
        errors.push(message.text());
      }
    });
    await recordToasts(page);
    await give(page);
    await page.close();
    expect(errors).toEqual([]);
  },

  enter: async ({ page }, give) => {
    await give(async (path) => {
      await openSession(page, ACCOUNT);
      await page.goto(path);
      await expect(page.getByTitle("Changes are shown as they happen.")).toBeVisible();
    });
  },
});
