import { useMemo } from "react";
import { useItems } from "~/platform/live/hooks";
import { useNow } from "~/platform/util/useNow";
import { type Concern, concernsOf } from "./attention";

/** The current problems, worst first. */
export function useConcerns(): { concerns: Concern[]; synced: boolean } {
  const clusters = useItems("clusters").items;
  const nodes = useItems("nodes").items;
  const inbounds = useItems("inbounds").items;
  const routes = useItems("routes").items;
  const splitLists = useItems("split-lists").items;
  const instances = useItems("instances").items;
  const volumes = useItems("volumes").items;
  const strings = useItems("join-strings").items;
  const events = useItems("events").items;
  const { items: operations, synced } = useItems("operations");
  const now = useNow();
  const concerns = useMemo(
    () =>
      concernsOf(
        {
          clusters,
          nodes,
          inbounds,
          routes,
          splitLists,
          instances,
          volumes,
          strings,
          events,
          operations,
        },
        now,
      ),
    [
      clusters,
      nodes,
      inbounds,
      routes,
      splitLists,
      instances,
      volumes,
      strings,
      events,
      operations,
      now,
    ],
  );
  return { concerns, synced };
}
