import { format } from "node:util";
import { createRoot } from "react-dom/client";
import { test as base, expect, inject, vi } from "vitest";
import { App } from "~/app/App";
import { setCsrf } from "~/platform/api/client";
import { ACCOUNT, Cluster } from "../../simulated/cluster";
import { SEEDS, type SeedName } from "../../simulated/seeds";
import { Locator, press } from "./locator";
import { matchers } from "./matchers";
import { Connection, Network } from "./network";
import { advance, follow } from "./time";

expect.extend(matchers);

export { expect };

/** The whole console, rendered into the document. */
export class Page extends Locator {
  readonly keyboard = { press };
  /** Unmounts the console. */
  close = () => {};

  constructor() {
    super("page", () => [document.body]);
  }

  /** Mounts the console again at that address. */
  async goto(path: string): Promise<void> {
    this.close();
    history.replaceState(null, "", path);
    const container = document.body.appendChild(document.createElement("div"));
    const root = createRoot(container);
    root.render(<App />);
    this.close = () => {
      root.unmount();
      container.remove();
    };
    await advance();
  }
}

interface Fixtures {
  /** What the cluster starts with: see simulated/seeds. */
  seed: SeedName;
  /** Injects faults, and calls the API as another client. */
  cluster: Cluster;
  network: Network;
  page: Page;
  /** Opens a page of the console as a signed-in administrator. */
  enter(path: string): Promise<void>;
}

/** Each test gets its own cluster, and fails if the console or the cluster logs an error. */
export const test = base.extend<Fixtures>({
  seed: "usual",

  cluster: async ({ seed }, give) => {
    const cluster = await Cluster.create(inject("server"), SEEDS[seed]);
    await give(cluster);
    expect(await cluster.delete()).toEqual([]);
  },

  network: async ({ cluster }, give) => {
    const connection = new Connection(cluster);
    follow((millis) => connection.advance(millis));
    await give(new Network(connection.fetch));
    await advance();
    follow(undefined);
  },

  page: async ({ network }, give) => {
    const errors: string[] = [];
    const log = (...parts: unknown[]) => errors.push(format(...parts));
    const uncaught = (event: ErrorEvent) => log(event.error);
    vi.stubGlobal("fetch", network.fetch);
    vi.stubGlobal("console", { ...console, error: log });
    window.addEventListener("error", uncaught);
    const page = new Page();
    await give(page);
    page.close();
    localStorage.clear();
    window.removeEventListener("error", uncaught);
    vi.unstubAllGlobals();
    // Soft, so that the other fixtures still clean up.
    expect.soft(errors).toEqual([]);
  },

  enter: async ({ page, network }, give) => {
    await give(async (path) => {
      const headers = { "Content-Type": "application/json" };
      const body = JSON.stringify(ACCOUNT);
      const login = await network.api("/v1/session", { method: "POST", headers, body });
      setCsrf(((await login.json()) as { csrf: string }).csrf);
      await page.goto(path);
      await expect(page.getByTitle("Changes are shown as they happen.")).toBeVisible();
      // The store publishes the first events after a timer.
      await advance();
    });
  },
});

/** The tests of a whole file with that seed. `test.override` there would leak into other files. */
export const testWith = (seed: SeedName) => test.extend<Pick<Fixtures, "seed">>({ seed });

/** A test with one node and nothing else, which starts faster. */
export const emptyTest = testWith("empty");

/** The open dialog; a toast has the same role. */
export function dialogOf(page: Page): Locator {
  return page.locator("[role=dialog][data-open]");
}

/** The table row that has a link of that name. */
export function row(page: Page, name: string): Locator {
  const rows = page.locator("tr").filter({ hasText: name });
  const link = rows.getByRole("link", { name, exact: true });
  return new Locator(`row ${name}`, () => link.all().flatMap((each) => each.closest("tr") ?? []));
}

/** Opens the form that edits a resource, from the menu in its row. */
export async function edit(page: Page, name: string): Promise<void> {
  await page.getByRole("button", { name: `Actions for ${name}`, exact: true }).click();
  await page.getByRole("menuitem", { name: "Edit…" }).click();
}

export async function choose(page: Page, label: string, option: string): Promise<void> {
  await page.getByRole("combobox", { name: label }).click();
  await page.getByRole("option", { name: option }).click();
}
