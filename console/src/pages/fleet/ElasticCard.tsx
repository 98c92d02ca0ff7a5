import type { Cluster, Elastic } from "~/api/types/cluster";
import { Notice } from "~/ui/Notice";
import { State } from "~/ui/State";
import { Count } from "./ClusterCard";
import styles from "./ClusterCard.module.css";
import { ElasticAccess } from "./ElasticAccess";
import { ElasticInstances } from "./ElasticInstances";
import { ElasticMenu } from "./ElasticMenu";
import { ScalingChart } from "./ScalingChart";
import { hostPort } from "~/ui/hostPort";

/** An elastic cluster's card: its size, scaling history and addresses. */
export function ElasticCard(props: { cluster: Cluster; elastic: Elastic }) {
  const { cluster, elastic } = props;
  const { name, status } = cluster;
  return (
    <article className={styles["card"]}>
      <header className={styles["head"]}>
        <h2 className={styles["name"]}>{name}</h2>
        <State state={status.state} pill />
        <span className={styles["since"]}>
          {elastic.balancers
            .filter((front) => front.serves)
            .map((front) => hostPort(front.address, front.port))
            .join(", ")}
        </span>
        <span className={styles["actions"]}>
          <ElasticMenu cluster={cluster} />
        </span>
      </header>
      {status.why ? (
        <div className={styles["notice"]}>
          <Notice tone={status.state === "Degraded" ? "warn" : "info"}>{status.why}</Notice>
        </div>
      ) : null}
      {(status.warnings ?? []).map((warning) => (
        <div key={warning} className={styles["notice"]}>
          <Notice tone="warn">{warning}</Notice>
        </div>
      ))}
      <dl className={styles["counts"]}>
        <Count name="Healthy" value={elastic.healthy} />
        <Count name={elastic.fixedSize === 0 ? "Desired" : "Fixed"} value={elastic.size} />
        <Count name="Min" value={elastic.minSize} />
        <Count name="Max" value={elastic.maxSize} />
      </dl>
      <ScalingChart name={name} elastic={elastic} />
      {elastic.domains.length === 0 && elastic.bastion === null ? null : (
        <div className={styles["notice"]}>
          <ElasticAccess elastic={elastic} />
        </div>
      )}
      <ElasticInstances name={name} elastic={elastic} />
    </article>
  );
}
