import { Link } from "react-router";
import type { Elastic } from "~/platform/api/types/cluster";
import { byName, useHistory } from "~/platform/live/hooks";
import { INSTANCES_PAGE } from "~/guests/instances/guest";
import { State } from "~/platform/ui/State";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { binary, percent } from "~/platform/util/bytes";
import styles from "./Elastic.module.css";
import type { Member } from "./elastic";

/** Lists an elastic cluster's instances and their health. */
export function ElasticInstances(props: { name: string; elastic: Elastic }) {
  const { cloud } = props.elastic;
  const instances = props.elastic.instances.toSorted(byName);
  const place = cloud === "" ? "Worker" : "Cloud";
  return (
    <TableFrame
      label={`Instances of ${props.name}`}
      footer={instances.length === 0 ? "There is no instance now." : null}
    >
      <Head columns={["Instance", "Health", place, "Address", "Image", "CPU", "Memory"]} />
      <tbody>
        {instances.map((instance) => (
          <tr key={instance.id}>
            <td className={t["name"]}>
              <Link to={`${INSTANCES_PAGE}/${instance.id}`}>{instance.name}</Link>
            </td>
            <td data-label="Health" className={t["grow"]}>
              <div className={styles["state"]}>
                <State {...healthOf(instance)} />
                <div className={t["muted"]}>{instance.why}</div>
              </div>
            </td>
            <td data-label={place}>{instance.nodeName}</td>
            <td data-label="Address">{instance.address || null}</td>
            <td data-label="Image">
              {instance.imageName}
              {instance.current ? null : <span className={t["muted"]}> (outdated)</span>}
            </td>
            <Usage instance={instance} />
          </tr>
        ))}
      </tbody>
    </TableFrame>
  );
}

/** Follows the worker's metrics, so only these cells are rendered each second. */
function Usage({ instance }: { instance: Member }) {
  const usage = useHistory(instance.node)?.latest.instances.find(({ id }) => id === instance.id);
  const cpu = usage?.contention.cpuDemand ?? instance.cpu;
  return (
    <>
      <td data-label="CPU">{cpu === null ? null : percent(cpu)}</td>
      <td data-label="Memory">{usage === undefined ? null : binary(usage.memoryUsedBytes)}</td>
    </>
  );
}

function healthOf({ leaving, healthy, state }: Member) {
  if (leaving) {
    return { state: "Leaving", tone: "busy" } as const;
  }
  if (healthy) {
    return { state: "Healthy", tone: "ok" } as const;
  }
  return state === "Running" ? ({ state: "Not healthy", tone: "warn" } as const) : { state };
}
