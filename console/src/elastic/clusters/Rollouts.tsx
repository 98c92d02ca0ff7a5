import type { Operation } from "~/platform/api/types/work";
import { useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { useItems } from "~/platform/live/hooks";
import { StageList } from "~/cluster/operations/StageList";
import { CLUSTER_ROLLOUTS, hasEnded } from "~/platform/operations/words";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { Empty } from "~/platform/ui/Empty";
import { Meter } from "~/platform/ui/Meter";
import { State } from "~/platform/ui/State";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { exact } from "~/platform/util/time";
import { plural, who } from "~/platform/util/words";
import styles from "./Elastic.module.css";
import type { ElasticCluster } from "./elastic";

type Phase = ElasticCluster["elastic"]["rolloutStatus"]["phase"];

const RUNNING = new Set<Phase>(["Releasing", "Progressing", "Stalled"]);
const WAITING = new Set<Phase>(["Paused", "Deferred", "Blocked"]);

/** A cluster's roll-outs, latest first. */
function useRollouts(cluster: string): Operation[] {
  return useItems("operations")
    .items.filter(
      ({ type, parameters }) =>
        CLUSTER_ROLLOUTS.includes(type) && parameters["cluster"] === cluster,
    )
    .toSorted((a, b) => Date.parse(b.createdAt) - Date.parse(a.createdAt));
}

/** Shows how far a roll-out is, for as long as it runs or waits for the user. */
export function RolloutProgress({ cluster }: { cluster: ElasticCluster }) {
  const { rolloutStatus, imageName } = cluster.elastic;
  const { phase, message, updated, desired, outdated } = rolloutStatus;
  const operation = useRollouts(cluster.id).find((each) => !hasEnded(each));
  const { show } = useDialog();
  const reason = useWriteReason("guests");
  const running = RUNNING.has(phase);
  if (!running && !WAITING.has(phase)) {
    return null;
  }
  const progress = `${Math.min(updated, desired)} of ${plural(desired, "instance")} updated and healthy`;
  return (
    <Card aria-label="Roll-out">
      <CardHead
        title={
          running
            ? `Rolling out ${imageName}`
            : `${plural(outdated, "instance is", "instances are")} outdated`
        }
        text={<span aria-live="polite">{(running && message) || progress}</span>}
        action={
          operation ? (
            <Button onClick={() => show("operation", operation.id)}>Show log</Button>
          ) : (
            <Button reason={reason} onClick={() => show("rollout-cluster", cluster.id)}>
              Replace them…
            </Button>
          )
        }
      />
      <div className={styles["progress"]}>
        <Meter share={updated / Math.max(1, desired)} label="Updated instances" text={progress} />
        {operation ? <StageList stages={operation.status.stages} /> : null}
      </div>
    </Card>
  );
}

/** Lists a cluster's roll-outs with their results. */
export function RolloutList({ cluster }: { cluster: ElasticCluster }) {
  const rollouts = useRollouts(cluster.id);
  const { show } = useDialog();
  if (rollouts.length === 0) {
    return (
      <Empty title="No recent roll-out">
        Choose Update to replace the instances without downtime.
      </Empty>
    );
  }
  return (
    <TableFrame label={`Roll-outs of ${cluster.name}`}>
      <Head columns={["Started", "State", "Result", "By"]} />
      <tbody>
        {rollouts.map(({ id, createdAt, actor, status }) => (
          <tr key={id}>
            <td>
              <button
                type="button"
                className={t["nameButton"]}
                onClick={() => show("operation", id)}
              >
                {exact(createdAt)}
              </button>
            </td>
            <td data-label="State">
              <State state={status.state} />
            </td>
            <td data-label="Result" className={t["grow"]}>
              {status.result || status.log.at(-1)}
            </td>
            <td data-label="By">{who(actor)}</td>
          </tr>
        ))}
      </tbody>
    </TableFrame>
  );
}
