import { Box } from "lucide-react";
import { Link } from "react-router";
import type { Instance } from "~/platform/api/types/instance";
import type { ListedKind } from "~/platform/kinds/kind";
import { KindList } from "~/platform/kinds/KindList";
import { useItem } from "~/platform/live/hooks";
import { useStreamed } from "~/platform/live/useList";
import { Noted } from "~/platform/ui/Table";
import { INSTANCES_PAGE, addressesOf, isEmulating, portsOf, sizeOf, typeOf } from "./guest";
import styles from "./Guests.module.css";
import { InstanceMenu } from "./InstanceMenu";
import { InstanceStatus } from "./InstanceStatus";
import { RecentFailures } from "./RecentFailures";

/** The most addresses shown in a row; the details page lists all. */
const MOST_ADDRESSES = 2;

const INSTANCES: ListedKind<Instance> = {
  noun: "Instance",
  title: "Instances",
  text: "Containers and virtual machines on workers.",
  icon: Box,
  empty: (
    <>
      An instance runs{" "}
      <Link to="/clusters/self/images" className="underlined">
        an image
      </Link>{" "}
      on the worker with the most free capacity.
    </>
  ),
  path: INSTANCES_PAGE,
  scope: "guests",
  useList: () => useStreamed("instances"),
  columns: [
    { name: "State", of: (instance) => <InstanceStatus instance={instance} />, width: "wraps" },
    { name: "Type", of: (instance) => <Noted note={instance.imageName}>{typeOf(instance)}</Noted> },
    {
      name: "Size",
      of: ({ guest, flavorName }) => <Noted note={flavorName}>{guest && sizeOf(guest)}</Noted>,
    },
    { name: "Worker", of: (instance) => <Placement instance={instance} /> },
    { name: "Network", of: networkOf },
  ],
  create: { label: "New instance", dialog: "new-instance" },
  actions: [],
  Menu: ({ item }) => <InstanceMenu instance={item} />,
};

export default function InstancesPage() {
  return (
    <KindList kind={INSTANCES}>
      <RecentFailures />
    </KindList>
  );
}

function Placement({ instance }: { instance: Instance }) {
  const { nodeName, beforeName } = instance.status;
  const node = useItem("nodes", instance.status.node);
  return (
    <Noted note={beforeName && `moved from ${beforeName}`}>
      {nodeName}
      {instance.guest?.vm && node && isEmulating(node) ? (
        <div className={styles["warn"]}>software emulation</div>
      ) : null}
    </Noted>
  );
}

function networkOf(instance: Instance) {
  const lines = [...addressesOf(instance).slice(0, MOST_ADDRESSES), portsOf(instance)].filter(
    Boolean,
  );
  return lines.length === 0 ? null : (
    <div>
      {lines.map((line) => (
        <div key={line}>{line}</div>
      ))}
    </div>
  );
}
