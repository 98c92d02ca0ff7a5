import { apiPath } from "~/platform/api/paths";
import { useList } from "~/platform/live/useList";
import styles from "~/guests/instances/Guests.module.css";
import { Card, CardHead } from "~/platform/ui/Card";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { binary } from "~/platform/util/bytes";

const COLUMNS = ["Pool", "Worker", "Used", "Allocated", "Snapshots"] as const;

/** How full each pool is on the workers that have volumes in it. */
export function PoolUsage() {
  const { items } = useList(apiPath("pool-usage"));
  if (!items?.length) {
    return null;
  }
  return (
    <Card>
      <CardHead
        title="Storage usage"
        text="The used space includes snapshots and other files. Volumes take only what was written to them."
      />
      <div className={styles["inside"]}>
        <TableFrame label="Storage usage">
          <Head columns={COLUMNS} />
          <tbody>
            {items.map((each) => (
              <tr key={`${each.pool}/${each.nodeName}`}>
                <td className={t["name"]}>{each.pool || "Default"}</td>
                <td data-label="Worker">{each.nodeName}</td>
                <td data-label="Used">
                  {binary(each.usedBytes)} of {binary(each.totalBytes)}
                </td>
                <td data-label="Allocated">{binary(each.allocatedBytes)}</td>
                <td data-label="Snapshots">{each.snapshots}</td>
              </tr>
            ))}
          </tbody>
        </TableFrame>
      </div>
    </Card>
  );
}
