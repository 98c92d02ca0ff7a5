import { type Handler, ok } from "../answers.ts";
import type { World } from "../world.ts";

const HELD = "is behind the last recorded time by 365 d";
const WARNING = `The active master's clock ${HELD}. Cluster time does not follow it. If the clock is right, run 'covey time set'.`;
const YEAR_MILLIS = 365 * 24 * 3600 * 1000;

/** Puts cluster time a year ahead of the active master's clock, or ends that. */
export function holdClock(world: World, held: boolean): void {
  const [self] = world.rows("clusters");
  const status = held
    ? { state: "Degraded", why: "A clock is wrong.", warnings: [WARNING] }
    : { state: "Active", why: "", warnings: [] };
  if (self !== undefined) {
    world.observe("clusters", self, { status });
  }
}

export const show: Handler = ({ world }) => {
  const held = JSON.stringify(world.rows("clusters")[0]).includes(HELD);
  return ok({
    clusterTime: new Date(world.now().getTime() + (held ? YEAR_MILLIS : 0)).toISOString(),
    clock: world.now().toISOString(),
    master: "fra-1",
    ntpSynchronized: true,
    held: held ? HELD : null,
    usersToExpire: 0,
    usersToRestore: held ? 12 : 0,
  });
};

export const set: Handler = (call) => {
  holdClock(call.world, false);
  return show(call);
};
