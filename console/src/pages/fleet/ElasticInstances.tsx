import type { Elastic } from "~/api/types/cluster";
import { State } from "~/ui/State";
import { Head, TableFrame, tableStyles as t } from "~/ui/Table";

/** Lists an elastic cluster's instances and their states. */
export function ElasticInstances(props: { name: string; elastic: Elastic }) {
  const { cloud, instances } = props.elastic;
  const place = cloud === "" ? "Worker" : "Cloud";
  return (
    <TableFrame label={`Instances of ${props.name}`}>
      <Head columns={["Instance", "State", place, "Image", "Busy"]} />
      <tbody>
        {instances.map((instance) => (
          <tr key={instance.id}>
            <td>{instance.name}</td>
            <td data-label="State" className={t["grow"]}>
              <State {...stateOf(instance)} />
              {instance.why === "" ? null : <div className={t["muted"]}>{instance.why}</div>}
            </td>
            <td data-label={place}>
              {instance.nodeName}
              {instance.address === "" ? null : (
                <div className={t["muted"]}>{instance.address}</div>
              )}
            </td>
            <td data-label="Image">{instance.imageName}</td>
            <td data-label="Busy">
              {instance.cpu === null ? "–" : `${Math.round(instance.cpu * 100)} %`}
            </td>
          </tr>
        ))}
      </tbody>
    </TableFrame>
  );
}

function stateOf(instance: Elastic["instances"][number]) {
  if (instance.leaving) {
    return { state: "Leaving", tone: "busy" } as const;
  }
  return instance.healthy
    ? ({ state: "Healthy", tone: "ok" } as const)
    : ({ state: instance.state } as const);
}
