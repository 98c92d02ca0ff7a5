import type * as api from "~/platform/api/schema";

export type {
  Image,
  Flavor,
  Cloud,
  Keypair,
  Secret,
  Network,
  Instance,
  Volume,
  Pool,
} from "~/platform/api/schema";

export type { Repository } from "~/platform/api/schema";

export type RepositoryItem = api.RepositoryItemList["items"][number];
export type Guest = NonNullable<api.Instance["guest"]>;
