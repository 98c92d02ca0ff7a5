import { useEffect, useRef } from "react";
import type { ItemOf, PathFor } from "~/platform/api/operations";
import type { ApiPath } from "~/platform/api/paths";
import { useItems } from "~/platform/live/hooks";
import { type Listed, useList } from "~/platform/live/useList";

/** Repositories and backups have no event stream, so they are refetched when an operation ends. */
export function useBackupList<P extends PathFor<"GET", { items: unknown[] }>>(
  path: ApiPath<P>,
): Listed<ItemOf<P>> {
  const list = useList(path);
  const { again } = list;
  const ended = useItems("operations").items.filter(
    ({ type, status }) =>
      ["instance-backup", "project-backup", "backup-delete"].includes(type) &&
      (status.state === "Succeeded" || status.state === "Failed"),
  ).length;
  const seen = useRef(ended);
  useEffect(() => {
    if (seen.current !== ended) {
      seen.current = ended;
      again();
    }
  }, [ended, again]);
  return list;
}
