import { withoutOptions } from "~/platform/api/messages";
import { Boxes, Plus } from "lucide-react";
import { useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { useItems } from "~/platform/live/hooks";
import { Button } from "~/platform/ui/Button";
import { Empty } from "~/platform/ui/Empty";
import { Page } from "~/platform/ui/Page";
import { Skeleton } from "~/platform/ui/Skeleton";
import { State } from "~/platform/ui/State";
import { Head, RowLink, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { type ElasticCluster, addressesOf, isElastic, namesOf, placeOf } from "./elastic";
import { exact } from "~/platform/util/time";
import styles from "./Elastic.module.css";
import { ElasticMenu } from "./ElasticMenu";
import { useWorkloadList } from "./workloadLists";

const COLUMNS = {
  service: ["Instances", "Load balancer", "Roll-out"],
  job: ["Schedule", "Last run"],
  "elastic cluster": ["Instances", "Load balancer", "Stack"],
} as const;

/** The most names shown in a row; the cluster's page lists all. */
const MOST_NAMES = 2;

/** Lists the services, the jobs or the elastic clusters. */
export default function ElasticListPage() {
  const { items, synced } = useItems("clusters");
  const list = useWorkloadList();
  const clusters = items.filter(isElastic).filter(({ elastic }) => list.includes(elastic));
  const { show } = useDialog();
  const create = (
    <Button
      look="primary"
      icon={<Plus size={15} />}
      reason={useWriteReason("guests")}
      onClick={() => show(list.dialog)}
    >
      New {list.noun}
    </Button>
  );
  return (
    <Page title={list.title} text={list.text} actions={create}>
      {synced ? null : <Skeleton rows={3} />}
      {synced && clusters.length === 0 ? (
        <Empty title={`No ${list.noun} yet`} icon={<Boxes size={18} />} action={create}>
          {list.empty}
        </Empty>
      ) : null}
      {clusters.length > 0 ? (
        <TableFrame label={list.title}>
          <Head
            columns={["Name", "State", ...COLUMNS[list.noun], { name: "Actions", hidden: true }]}
          />
          <tbody>
            {clusters.map((cluster) => (
              <Row key={cluster.id} cluster={cluster} />
            ))}
          </tbody>
        </TableFrame>
      ) : null}
    </Page>
  );
}

function Row({ cluster }: { cluster: ElasticCluster }) {
  const { elastic, status } = cluster;
  const list = useWorkloadList();
  return (
    <tr>
      <td>
        <div>
          <RowLink to={`${list.to}/${cluster.id}`}>{cluster.name}</RowLink>
          <div className={t["muted"]}>{elastic.imageName}</div>
          {list.noun === "elastic cluster" ? (
            <div className={t["muted"]}>
              <code>{cluster.id}</code>
            </div>
          ) : null}
        </div>
      </td>
      <td data-label="State" className={t["wraps"]}>
        <div className={styles["state"]}>
          <State state={status.state} />
          <div className={t["muted"]}>{withoutOptions(status.why)}</div>
        </div>
      </td>
      {list.noun === "job" ? <JobCells cluster={cluster} /> : <InstanceCells cluster={cluster} />}
      {list.noun === "service" ? (
        <td data-label="Roll-out">
          {elastic.rolloutStatus.phase.replace("RolledBack", "Rolled back")}
        </td>
      ) : null}
      {list.noun === "elastic cluster" ? (
        <td data-label="Stack">
          <div className={styles["long"]}>
            {elastic.stack === null
              ? placeOf(elastic)
              : `${elastic.stack.name} in ${elastic.cloudName}`}
            <div className={t["muted"]}>
              <code>{elastic.stack?.id}</code>
            </div>
          </div>
        </td>
      ) : null}
      <td className={t["actions"]}>
        <ElasticMenu cluster={cluster} />
      </td>
    </tr>
  );
}

function InstanceCells({ cluster: { elastic } }: { cluster: ElasticCluster }) {
  const names = namesOf(elastic);
  const lines = names.length > 0 ? names : addressesOf(elastic);
  const running = elastic.instances.filter(({ state }) => state === "Running").length;
  return (
    <>
      <td data-label="Instances">
        <div>
          {running} running
          <div className={t["muted"]}>
            {elastic.healthy} healthy, {elastic.size} desired
          </div>
        </div>
      </td>
      <td data-label="Load balancer">
        <div className={styles["long"]}>
          {lines.slice(0, MOST_NAMES).map((line) => (
            <div key={line}>{line}</div>
          ))}
          <div className={t["muted"]}>
            {lines.length > MOST_NAMES ? `and ${lines.length - MOST_NAMES} more` : null}
            {lines.length === 0 ? "None in service" : null}
          </div>
        </div>
      </td>
    </>
  );
}

function JobCells({ cluster: { elastic } }: { cluster: ElasticCluster }) {
  const last = elastic.runs[0];
  return (
    <>
      <td data-label="Schedule">
        <div>
          {elastic.cron || "On request"}
          <div className={t["muted"]}>
            {elastic.nextRunAt && `Next: ${exact(elastic.nextRunAt)}`}
          </div>
        </div>
      </td>
      <td data-label="Last run" className={t["wraps"]}>
        {last?.message ?? "None yet"}
      </td>
    </>
  );
}
