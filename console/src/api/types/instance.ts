import type * as api from "../schema";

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
} from "../schema";

export type { Repository } from "../schema";

export type InstanceBackup = api.InstanceBackupList["items"][number];
export type Guest = NonNullable<api.Instance["guest"]>;
