import type { World } from "../world.ts";

const DAY = 86_400_000;

/** Adds three linked clusters: one healthy, one unreachable and one archived. */
export function addLinked(world: World): void {
  const ago = (millis: number) => new Date(world.now().getTime() - millis).toISOString();
  const counts = { masters: 3, workers: 5, inbounds: 7, routes: 2, users: 118, online: 41 };
  linked(world, "borealis", 40, { state: "Active", why: "" }, counts, {
    reached: true,
    seenAt: ago(3000),
    awaySince: null,
  });
  linked(
    world,
    "oslo",
    12,
    {
      state: "Degraded",
      why: `Not reached since ${ago(600_000).slice(0, 19)}Z. 198.51.100.4:8443: nobody answers.`,
    },
    { masters: 1, workers: 1, inbounds: 1, routes: 1, users: 9, online: 2 },
    { reached: false, seenAt: ago(605_000), awaySince: ago(600_000) },
  );
  linked(
    world,
    "testbed",
    70,
    { state: "Archived", why: "It is no longer asked from here; it goes on." },
    { masters: 0, workers: 0, inbounds: 0, routes: 0, users: 0, online: 0 },
    { reached: false, seenAt: null, awaySince: null },
  );
}

function linked(
  world: World,
  name: string,
  days: number,
  status: { state: string; why: string },
  counts: Record<string, number>,
  link: Record<string, unknown>,
): void {
  world.create(
    "clusters",
    {
      name,
      self: false,
      profileTitle: "",
      supportUrl: "",
      firewallPorts: [],
      caDigest: "91c0".repeat(16),
      status: { ...status, warnings: [] },
      counts,
      link: { addresses: ["198.51.100.4:8443"], ...link },
    },
    new Date(world.now().getTime() - days * DAY),
  );
}
