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

/** A cluster's roll-outs, latest first. */
function useRollouts(cluster: string): Operation[] {
  return useItems("operations")
    .items.filter(
      ({ type, parameters }) =>
        CLUSTER_ROLLOUTS.includes(type) && parameters["cluster"] === cluster,
    )
    .toSorted((a, b) => Date.parse(b.createdAt) - Date.parse(a.createdAt));
}

/** Shows how far a roll-out is, for as long as one runs or outdated instances remain. */
export function RolloutProgress({ cluster }: { cluster: ElasticCluster }) {
  const { instances, size, imageName } = cluster.elastic;
  const { state, why } = cluster.status;
  const running = useRollouts(cluster.id).find((each) => !hasEnded(each));
  const { show } = useDialog();
  const reason = useWriteReason("guests");
  const outdated = instances.filter(({ current, leaving }) => !current && !leaving).length;
  if (running === undefined && outdated === 0) {
    return null;
  }
  const updated = instances.filter((each) => each.current && each.healthy && !each.leaving).length;
  const progress = `${Math.min(updated, size)} of ${plural(size, "instance")} updated and healthy`;
  return (
    <Card aria-label="Roll-out">
      <CardHead
        title={
          running
            ? `Rolling out ${imageName}`
            : `${plural(outdated, "instance is", "instances are")} outdated`
        }
        text={
          <span aria-live="polite">{(outdated > 0 && state === "Active" && why) || progress}</span>
        }
        action={
          running ? (
            <Button onClick={() => show("operation", running.id)}>Show log</Button>
          ) : (
            <Button reason={reason} onClick={() => show("rollout-cluster", cluster.id)}>
              Replace them…
            </Button>
          )
        }
      />
      <div className={styles["progress"]}>
        <Meter share={updated / Math.max(1, size)} label="Updated instances" text={progress} />
        {running ? <StageList stages={running.status.stages} /> : null}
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
