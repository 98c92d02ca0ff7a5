import { format } from "node:util";
import { createRoot } from "react-dom/client";
import { test as base, expect, vi } from "vitest";
import { App } from "~/app/App";
import { type Fetch, fetchFrom } from "../../mock/fetch";
import { Locator, press } from "./locator";
import { matchers } from "./matchers";
import { advance } from "./time";

expect.extend(matchers);

export { expect };

const ACCOUNT = { name: "admin", password: "partridge-42" };
let count = 0;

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

/** The connection between the console and the mock API. */
class Network {
  /** What the console has sent, oldest first. */
  readonly requests: (RequestInit & { path: string })[] = [];
  /** Answers the console. A test replaces it to lose a request or an answer. */
  answer: Fetch;

  constructor(readonly api: Fetch) {
    this.answer = api;
  }

  readonly fetch: Fetch = (path, init) => {
    this.requests.push({ ...init, path });
    return this.answer(path, init);
  };

  /** The bodies that the console has sent with that method. */
  bodies(method: string): unknown[] {
    return this.requests.filter((r) => r.method === method).map((r) => JSON.parse(String(r.body)));
  }
}

interface Fixtures {
  /** The mock world's name: see mock/seed. */
  world: string;
  network: Network;
  page: Page;
  /** Injects a fault or a change into the mock: see mock/control.ts. */
  bend(body: Record<string, unknown>): Promise<void>;
  /** Opens a page of the console as a signed-in administrator. */
  enter(path: string): Promise<void>;
}

/** Each test gets its own world, and fails on a logged error or an OpenAPI violation. */
export const test = base.extend<Fixtures>({
  world: "usual",

  network: async ({ world }, give) => {
    count += 1;
    const network = new Network(fetchFrom(`${world}-${count}`));
    await give(network);
    const ended = await network.api("/mock", { method: "DELETE" });
    await advance();
    expect(await ended.json()).toEqual({ broken: [] });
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

  bend: async ({ network }, give) => {
    await give(async (body) => {
      await network.api("/mock", { method: "POST", body: JSON.stringify(body) });
      await advance();
    });
  },

  enter: async ({ page, network }, give) => {
    await give(async (path) => {
      await network.api("/v1/session", { method: "POST", body: JSON.stringify(ACCOUNT) });
      await page.goto(path);
      await expect(page.getByTitle("Changes are shown as they happen.")).toBeVisible();
      // The store publishes the first events after a timer.
      await advance();
    });
  },
});

/** A test in the world with guests. A top-level `test.override` would leak into the next file. */
export const guestsTest = test.extend<Pick<Fixtures, "world">>({ world: "guests" });

/** The open dialog; a toast has the same role. */
export function dialogOf(page: Page): Locator {
  return page.locator("[role=dialog][data-open]");
}

/** The table row that has a button of that name. */
export function row(page: Page, name: string): Locator {
  const rows = page.locator("tr").filter({ hasText: name });
  const button = rows.getByRole("button", { name, exact: true });
  return new Locator(`row ${name}`, () => button.all().flatMap((each) => each.closest("tr") ?? []));
}

export async function choose(page: Page, label: string, option: string): Promise<void> {
  await page.getByRole("combobox", { name: label }).click();
  await page.getByRole("option", { name: option }).click();
}
