import { useMemo } from "react";
import { useItems } from "~/platform/live/hooks";
import { useNow } from "~/platform/util/useNow";
import { type Concern, concernsOf } from "./attention";

/** The current problems, worst first. */
export function useConcerns(): { concerns: Concern[]; synced: boolean } {
  const clusters = useItems("clusters").items;
  const nodes = useItems("nodes").items;
  const strings = useItems("join-strings").items;
  const { items: operations, synced } = useItems("operations");
  const now = useNow();
  const concerns = useMemo(
    () => concernsOf({ clusters, nodes, strings, operations }, now),
    [clusters, nodes, strings, operations, now],
  );
  return { concerns, synced };
}
