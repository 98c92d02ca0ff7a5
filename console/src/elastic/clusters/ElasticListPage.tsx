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
import { ELASTIC_PAGE } from "~/platform/api/paths";
import styles from "./Elastic.module.css";
import { ElasticMenu } from "./ElasticMenu";

const COLUMNS = [
  "Name",
  "State",
  "Instances",
  "Load balancer",
  "Stack",
  { name: "Actions", hidden: true },
] as const;

/** The most names shown in a row; the cluster's page lists all. */
const MOST_NAMES = 2;

/** Lists the elastic clusters. */
export default function ElasticListPage() {
  const { items, synced } = useItems("clusters");
  const clusters = items.filter(isElastic);
  const { show } = useDialog();
  const create = (
    <Button
      look="primary"
      icon={<Plus size={15} />}
      reason={useWriteReason("guests")}
      onClick={() => show("new-elastic")}
    >
      New elastic cluster
    </Button>
  );
  return (
    <Page
      title="Elastic clusters"
      text="Services, background workers and jobs, with health checks and safe updates."
      actions={create}
    >
      {synced ? null : <Skeleton rows={3} />}
      {synced && clusters.length === 0 ? (
        <Empty title="No elastic cluster yet" icon={<Boxes size={18} />} action={create}>
          An elastic cluster runs a website or another service from an image, on your workers or in
          an OpenStack cloud.
        </Empty>
      ) : null}
      {clusters.length > 0 ? (
        <TableFrame label="Elastic clusters">
          <Head columns={COLUMNS} />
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
  const names = namesOf(elastic);
  const lines = names.length > 0 ? names : addressesOf(elastic);
  const running = elastic.instances.filter(({ state }) => state === "Running").length;
  return (
    <tr>
      <td>
        <div>
          <RowLink to={`${ELASTIC_PAGE}/${cluster.id}`}>{cluster.name}</RowLink>
          <div className={t["muted"]}>{elastic.imageName}</div>
        </div>
      </td>
      <td data-label="State" className={t["wraps"]}>
        <div className={styles["state"]}>
          <State state={status.state} />
          <div className={t["muted"]}>{status.why}</div>
        </div>
      </td>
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
      <td className={t["actions"]}>
        <ElasticMenu cluster={cluster} />
      </td>
    </tr>
  );
}
