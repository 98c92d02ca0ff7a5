import type { Seed } from "../cluster.ts";
import { busy, manyNodes } from "./nodes.ts";
import { ADMINS, empty, usual } from "./usual.ts";
import { elastic } from "./elastic.ts";
import { guests, noGuests } from "./guests.ts";
import { addManyUsers } from "./users.ts";

/** The clusters that a test can start from. */
export const SEEDS = {
  usual,
  busy,
  manyNodes,
  empty,
  first: { ...usual, admins: [{ name: "admin", role: "admin", mustChangePassword: true }] },
  viewer: {
    ...usual,
    admins: [{ name: "admin", role: "viewer", mustChangePassword: false }, ...ADMINS.slice(1)],
  },
  manyUsers: { ...empty, populate: addManyUsers },
  noGuests,
  guests,
  elastic,
} satisfies Record<string, Seed>;

export type SeedName = keyof typeof SEEDS;
