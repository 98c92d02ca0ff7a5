import { useItems } from "~/platform/live/hooks";
import { ConcernList } from "../fleet/AttentionCard";
import { groupsOf, ownConcerns } from "../fleet/attention";
import styles from "./MapPage.module.css";

/** The cluster's faults. The map draws only nodes, inbounds and routes, and others can fail too. */
export function MapFaults() {
  const faults = useItems("clusters")
    .items.filter(({ self }) => self)
    .flatMap(ownConcerns)
    .filter(({ tone }) => tone === "bad");
  return faults.length === 0 ? null : (
    // Focusable, so that the keyboard can scroll it.
    <section className={styles["faults"]} aria-label="Faults" tabIndex={0}>
      <ConcernList groups={groupsOf(faults)} />
    </section>
  );
}
