import type { LinkSight } from "~/api/types/cluster";
import { useHistory, useItem } from "~/live/hooks";
import { Dot } from "~/ui/State";
import styles from "./panel.module.css";

/** Shows the health of a node's connections to the masters, if they have several links. */
export function NodeLinks(props: { node: string }) {
  const sights = useHistory(props.node)?.latest.links ?? [];
  if (sights.length === 0) {
    return null;
  }
  return (
    <section className={styles["section"]}>
      <h3>Links to masters</h3>
      <div className={styles["rows"]}>
        {sights.map((sight) => (
          <Sight key={`${sight.master} ${sight.address}`} sight={sight} />
        ))}
      </div>
    </section>
  );
}

function Sight({ sight }: { sight: LinkSight }) {
  const master = useItem("nodes", sight.master);
  const late = Math.round(sight.late * 100);
  const trip = `${(sight.roundTripMicros / 1000).toFixed(1)} ms`;
  return (
    <div className={styles["row"]}>
      <Dot tone={sight.answers ? "ok" : "bad"} />
      <span className={styles["rowName"]}>
        {master?.name ?? "A master"} <span className={styles["mono"]}>{sight.address}</span>
      </span>
      <span className={styles["muted"]} style={{ marginLeft: "auto" }}>
        {sight.answers ? trip : "No answer"}
        {sight.answers && late > 0 ? `, ${late} % late` : ""}
        {sight.carries ? ", in use" : ""}
      </span>
    </div>
  );
}
