import type { Trash } from "~/platform/api/types/cluster";
import { binary } from "~/platform/util/bytes";
import { plural } from "~/platform/util/words";

export const CAUSES: Record<Trash["cause"], string> = {
  deleted: "Deleted",
  replaced: "Replaced by another volume",
  rollback: "Replaced by a rollback",
  backupRestore: "Replaced by a restore from a backup",
  newImage: "Replaced by a new image",
  migration: "Left by a migration",
  failover: "Left by a failover",
  clusterRestore: "Left by a restore of the cluster",
};

/** Such as "3 entries with 2 GiB". */
export function amount(entries: readonly Trash[]): string {
  const bytes = entries.reduce((sum, entry) => sum + entry.bytes, 0);
  return plural(entries.length, "entry", "entries") + (bytes > 0 ? ` with ${binary(bytes)}` : "");
}
