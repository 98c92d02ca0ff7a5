import { Link } from "react-router";
import type { Cluster } from "~/platform/api/types/cluster";
import { Advice } from "~/platform/navigation/Advice";
import { SAMPLES } from "~/platform/live/history";
import { Notice } from "~/platform/ui/Notice";
import { Sparkline } from "~/platform/ui/Sparkline";
import { State } from "~/platform/ui/State";
import { binary, rate } from "~/platform/util/bytes";
import { day } from "~/platform/util/time";
import styles from "./ClusterCard.module.css";
import { HeldClock } from "./HeldClock";
import { useTotals } from "./useTotals";

export function ClusterCard(props: { cluster: Cluster }) {
  const { cluster } = props;
  const { counts, database, status } = cluster;
  const totals = useTotals();
  return (
    <article className={styles["card"]}>
      <header className={styles["head"]}>
        <h2 className={styles["name"]}>
          <Link to="/clusters/self">{cluster.name}</Link>
        </h2>
        <State state={status.state} pill />
        <span className={styles["since"]}>since {day(cluster.createdAt)}</span>
      </header>
      {status.why ? (
        <div className={styles["notice"]}>
          <Notice tone="warn">
            <Advice text={status.why} />
          </Notice>
        </div>
      ) : null}
      <dl className={styles["counts"]}>
        <Count name="Masters" value={counts.masters} />
        <Count name="Workers" value={counts.workers} />
        <Count name="Inbounds" value={counts.inbounds} />
        <Count name="Routes" value={counts.routes} />
        <Count name="Users" value={counts.users} />
        <Count name="Online" value={totals.traffic.length > 0 ? totals.online : counts.online} />
      </dl>
      {database ? (
        <p className={styles["database"]}>
          Database: {binary(database.usedBytes)} of {binary(database.limitBytes)} used, limited by
          the memory of {database.limitedBy}
        </p>
      ) : null}
      <div className={styles["traffic"]}>
        <div className={styles["trafficText"]}>
          <span>Traffic</span>
          <b>{rate(totals.bytesPerSecond)}</b>
        </div>
        <div className={styles["line"]}>
          <Sparkline values={totals.traffic} slots={SAMPLES} width={480} height={56} />
        </div>
      </div>
      {cluster.conditions?.some(({ type }) => type === "clock_jump") ? <HeldClock /> : null}
    </article>
  );
}

export function Count(props: { name: string; value: number }) {
  return (
    <div className={styles["count"]}>
      <dt>{props.name}</dt>
      <dd>{props.value.toLocaleString("en")}</dd>
    </div>
  );
}
