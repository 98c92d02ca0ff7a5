// TODO(#31): move the remaining tests to ./app, then delete this file and the mock.
import { fetchFrom } from "../../mock/fetch";
import { test as base, expect } from "./app";
import { Network } from "./network";
import { advance } from "./time";

export { type Page, choose, dialogOf, expect, row } from "./app";

let count = 0;

interface Fixtures {
  /** The mock world's name: see mock/seed. */
  world: string;
  network: Network;
  /** Injects a fault or a change into the mock: see mock/control.ts. */
  bend(body: Record<string, unknown>): Promise<void>;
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

  bend: async ({ network }, give) => {
    await give(async (body) => {
      await network.api("/mock", { method: "POST", body: JSON.stringify(body) });
      await advance();
    });
  },
});

/** A test in the world with guests. A top-level `test.override` would leak into the next file. */
export const guestsTest = test.extend<Pick<Fixtures, "world">>({ world: "guests" });
