import type * as api from "../schema";

export type { Image, Flavor, Cloud, Keypair, Network, Instance } from "../schema";

export type CloudOffer = api.ProjectInventory;
export type InstanceFailure = api.InstanceFailureList["items"][number];
