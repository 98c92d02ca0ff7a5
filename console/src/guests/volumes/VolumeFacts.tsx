import { Link } from "react-router";
import type { Volume } from "~/platform/api/types/instance";
import { useItem } from "~/platform/live/hooks";
import styles from "~/guests/instances/Guests.module.css";
import { INSTANCES_PAGE, ROOT } from "~/guests/instances/guest";
import { State } from "~/platform/ui/State";
import { tableStyles as t } from "~/platform/ui/Table";
import { binary } from "~/platform/util/bytes";
import { exact, relative, span } from "~/platform/util/time";
import { useNow } from "~/platform/util/useNow";

export function VolumeStatus(props: { volume: Volume }) {
  const { state, why, failover } = props.volume.status;
  const now = useNow();
  return (
    <div className={styles["lines"]}>
      <State state={state} />
      {why === "" ? null : <div className={t["muted"]}>{why}</div>}
      {failover ? (
        <div className={styles["warn"]} title={`Data from ${exact(failover.dataFrom)}`}>
          Failed over {relative(failover.at, now)} to data that was{" "}
          {span(secondsSince(failover.dataFrom, Date.parse(failover.at)))} old
        </div>
      ) : null}
    </div>
  );
}

/** The size that a user has set, or that the volume grows by itself. */
export function sizeOf(volume: Pick<Volume, "bytes" | "grows">): string {
  return volume.grows ? "Grows by itself" : binary(volume.bytes);
}

/** What the volume holds, and what it can reach if that is known. */
export function usageOf({ usedBytes, maxBytes }: Pick<Volume, "usedBytes" | "maxBytes">): string {
  if (usedBytes === undefined) {
    return "Not measured yet";
  }
  return maxBytes === undefined ? binary(usedBytes) : `${binary(usedBytes)} of ${binary(maxBytes)}`;
}

export function Attachment(props: { volume: Volume }) {
  const { instance, instanceName, path, sharedWith } = props.volume;
  // Renaming an instance sends no event about its volumes.
  const name = useItem("instances", instance)?.name ?? instanceName;
  if (instance === "") {
    return <span className={t["muted"]}>Detached</span>;
  }
  return (
    <div>
      <Link to={`${INSTANCES_PAGE}/${instance}`}>{name}</Link>
      <div className={t["muted"]}>{path === ROOT ? "root disk" : path}</div>
      {sharedWith ? <div className={t["muted"]}>shared with {sharedWith.join(", ")}</div> : null}
    </div>
  );
}

/** Where the replica is, and how much a failover would lose now. */
export function ReplicaAge(props: { volume: Volume }) {
  const { replication, shared } = props.volume;
  const now = useNow();
  if (!replication) {
    return <span className={t["muted"]}>{shared ? "Shared storage" : "None"}</span>;
  }
  const { nodeName, dataFrom, maxDataLossMinutes } = replication;
  const seconds = dataFrom ? secondsSince(dataFrom, now) : 0;
  // Nothing fails over to an overdue replica without a confirmation.
  const overdue = seconds > maxDataLossMinutes * 60;
  return (
    <div>
      {nodeName}
      <div
        className={overdue || !dataFrom ? styles["warn"] : t["muted"]}
        title={dataFrom ? `Data from ${exact(dataFrom)}` : undefined}
      >
        {dataFrom ? `${span(seconds)} old${overdue ? ", overdue" : ""}` : "no complete copy yet"}
      </div>
    </div>
  );
}

function secondsSince(at: string, now: number): number {
  return Math.max(0, (now - Date.parse(at)) / 1000);
}
