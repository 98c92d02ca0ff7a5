import { Link2, Plus, Scaling } from "lucide-react";
import { Link } from "react-router";
import type { Cluster } from "~/platform/api/types/cluster";
import { useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { useItems } from "~/platform/live/hooks";
import { isElastic } from "~/elastic/clusters/elastic";
import { EventList } from "~/cluster/notifications/EventList";
import { withoutRepeats } from "~/cluster/notifications/events";
import { useEvents } from "~/cluster/notifications/useEvents";
import { CLUSTER_CONNECT, hasEnded } from "~/platform/operations/words";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { Empty } from "~/platform/ui/Empty";
import { Page } from "~/platform/ui/Page";
import { Skeleton } from "~/platform/ui/Skeleton";
import { plural } from "~/platform/util/words";
import { AttentionCard } from "./AttentionCard";
import { ClusterCard } from "./ClusterCard";
import { ElasticLink } from "./ElasticLink";
import { FirstSteps } from "./FirstSteps";
import styles from "./FleetPage.module.css";
import { LinkedCard } from "./LinkedCard";
import { ProvisioningCard } from "./ProvisioningCard";

const LATEST = 7;

/** The start page: all clusters, the problems that need attention, and recent events. */
export function FleetPage() {
  const { items, synced } = useItems("clusters");
  const { events } = useEvents();
  const { show } = useDialog();
  const reason = useWriteReason();
  const elasticReason = useWriteReason("guests");
  const provisioning = useItems("operations").items.filter(
    (o) =>
      o.type === CLUSTER_CONNECT &&
      !hasEnded(o) &&
      !items.some((c) => c.name === o.parameters["name"]),
  );
  const clusters = items.filter((cluster) => !isElastic(cluster));
  return (
    <Page
      title="Fleet"
      text={synced ? plural(clusters.length + provisioning.length, "cluster") : "…"}
      actions={
        <>
          <Button icon={<Link2 size={15} />} reason={reason} onClick={() => show("link-cluster")}>
            Link a cluster
          </Button>
          <Button
            icon={<Scaling size={15} />}
            reason={elasticReason}
            onClick={() => show("new-elastic")}
          >
            New elastic cluster
          </Button>
          <Button icon={<Plus size={15} />} reason={reason} onClick={() => show("connect-cluster")}>
            New cluster
          </Button>
        </>
      }
    >
      <FirstSteps />
      <div className={styles["columns"]}>
        <div className={styles["clusters"]}>
          {!synced ? <Skeleton rows={1} height={220} /> : null}
          {synced && items.length === 0 ? (
            <Empty title="No cluster is shown here">
              This master answers, but names no cluster. Run <code>covey status</code> on it.
            </Empty>
          ) : null}
          {clusters
            .toSorted((a, b) => Number(b.self) - Number(a.self))
            .map((cluster) => (
              <AnyCard key={cluster.id} cluster={cluster} />
            ))}
          <ElasticLink clusters={items.filter(isElastic)} />
          {provisioning.map((operation) => (
            <ProvisioningCard key={operation.id} operation={operation} />
          ))}
        </div>
        <div className={styles["attention"]}>
          <AttentionCard />
        </div>
        <Card className={styles["latest"]}>
          <CardHead
            title="Latest"
            action={<Link to="/clusters/self/notifications">See all</Link>}
          />
          <div className={styles["events"]}>
            <EventList events={withoutRepeats(events).slice(0, LATEST)} />
          </div>
        </Card>
      </div>
    </Page>
  );
}

function AnyCard(props: { cluster: Cluster }) {
  const { cluster } = props;

  return cluster.link === undefined ? (
    <ClusterCard cluster={cluster} />
  ) : (
    <LinkedCard cluster={cluster} link={cluster.link} />
  );
}
