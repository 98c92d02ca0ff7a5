import { setImmediate } from "node:timers/promises";
import { vi } from "vitest";

/** Shorter than any timer of the console, so that no state is skipped. */
const STEP_MILLIS = 100;
const BOUND_MILLIS = 15_000;

let follower: ((millis: number) => Promise<void>) | undefined;

/** Sets what else advances with the console's time. */
export function follow(next: typeof follower): void {
  follower = next;
}

/** Runs the timers that become due, loads lazy pages, and lets React render. */
export async function advance(millis = STEP_MILLIS): Promise<void> {
  await vi.advanceTimersByTimeAsync(millis);
  await follower?.(millis);
  await vi.dynamicImportSettled();
  // React schedules its work with setImmediate; its production build has no `act`.
  await setImmediate();
}

/** Advances time until the condition holds; false if it does not within the bound. */
export async function until(condition: () => boolean): Promise<boolean> {
  for (let waited = 0; waited < BOUND_MILLIS; waited += STEP_MILLIS) {
    if (condition()) {
      return true;
    }
    await advance();
  }
  return false;
}
