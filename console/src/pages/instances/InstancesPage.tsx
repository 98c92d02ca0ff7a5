import { Box, Plus } from "lucide-react";
import { Link } from "react-router";
import type { Instance } from "~/api/types/instance";
import { useDialog } from "~/app/useDialog";
import { useWriteReason } from "~/app/useWriteReason";
import { useItem, useItems } from "~/live/hooks";
import { Button } from "~/ui/Button";
import { Empty } from "~/ui/Empty";
import { Page } from "~/ui/Page";
import { Skeleton } from "~/ui/Skeleton";
import { Head, TableFrame, tableStyles as t } from "~/ui/Table";
import styles from "./Guests.module.css";
import { InstanceMenu } from "./InstanceMenu";
import { InstanceStatus } from "./InstanceStatus";
import { RecentFailures } from "./RecentFailures";
import { INSTANCES_PAGE, addressesOf, isEmulating, portsOf, sizeOf, typeOf } from "./guest";

const COLUMNS = [
  "Name",
  "State",
  "Type",
  "Size",
  "Worker",
  "Network",
  { name: "Actions", hidden: true },
] as const;

/** The most addresses shown in a row; the details page lists all. */
const MOST_ADDRESSES = 2;

export default function InstancesPage() {
  const { items, synced } = useItems("instances");
  const { show } = useDialog();
  const reason = useWriteReason("guests");
  const create = (
    <Button
      look="primary"
      icon={<Plus size={15} />}
      reason={reason}
      onClick={() => show("new-instance")}
    >
      New instance
    </Button>
  );
  return (
    <Page title="Instances" text="Containers and virtual machines on workers." actions={create}>
      {synced ? null : <Skeleton rows={3} />}
      {synced && items.length === 0 ? (
        <Empty title="No instance yet" icon={<Box size={18} />} action={create}>
          An instance runs{" "}
          <Link to="/clusters/self/images" className="underlined">
            an image
          </Link>{" "}
          on the worker with the most free capacity.
        </Empty>
      ) : null}
      {items.length > 0 ? (
        <TableFrame label="Instances">
          <Head columns={COLUMNS} />
          <tbody>
            {items.map((instance) => (
              <Row key={instance.id} instance={instance} />
            ))}
          </tbody>
        </TableFrame>
      ) : null}
      <RecentFailures />
    </Page>
  );
}

function Row(props: { instance: Instance }) {
  const { instance } = props;
  const { guest } = instance;
  const { nodeName, beforeName } = instance.status;
  const node = useItem("nodes", instance.status.node);
  const network = [...addressesOf(instance).slice(0, MOST_ADDRESSES), portsOf(instance)].filter(
    Boolean,
  );
  return (
    <tr>
      <td className={t["name"]}>
        <Link to={`${INSTANCES_PAGE}/${instance.id}`}>{instance.name}</Link>
      </td>
      <td data-label="State" className={t["wraps"]}>
        <InstanceStatus instance={instance} />
      </td>
      <td data-label="Type">
        <div>
          {typeOf(instance)}
          <div className={t["muted"]}>{instance.imageName}</div>
        </div>
      </td>
      <td data-label="Size">
        <div>
          {guest ? sizeOf(guest) : null}
          <div className={t["muted"]}>{instance.flavorName}</div>
        </div>
      </td>
      <td data-label="Worker">
        <div>
          {nodeName}
          {guest?.vm && node && isEmulating(node) ? (
            <div className={styles["warn"]}>software emulation</div>
          ) : null}
          {beforeName === "" ? null : <div className={t["muted"]}>moved from {beforeName}</div>}
        </div>
      </td>
      <td data-label="Network">
        {network.length === 0 ? null : (
          <div>
            {network.map((line) => (
              <div key={line}>{line}</div>
            ))}
          </div>
        )}
      </td>
      <td className={t["actions"]}>
        <InstanceMenu instance={instance} />
      </td>
    </tr>
  );
}
