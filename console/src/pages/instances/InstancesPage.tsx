import {
  Box,
  Camera,
  EllipsisVertical,
  Play,
  Plus,
  RotateCw,
  ScrollText,
  Square,
  Trash2,
} from "lucide-react";
import { Link } from "react-router";
import type { Instance } from "~/api/types/instance";
import { type DialogKind, useDialog } from "~/app/useDialog";
import { useWriteReason } from "~/app/useWriteReason";
import { useItems } from "~/live/hooks";
import { Button } from "~/ui/Button";
import { Empty } from "~/ui/Empty";
import { IconButton } from "~/ui/IconButton";
import { Menu, MenuItem } from "~/ui/Menu";
import { Page } from "~/ui/Page";
import { Skeleton } from "~/ui/Skeleton";
import { State } from "~/ui/State";
import { Head, TableFrame, tableStyles as t } from "~/ui/Table";
import { RecentFailures } from "./RecentFailures";
import { useRestart, useRun } from "./useRun";

const COLUMNS = [
  "Name",
  "State",
  "Worker",
  "Class",
  "Image",
  "Flavor",
  "Ports",
  { name: "Actions", hidden: true },
] as const;

export default function InstancesPage() {
  const { items, synced } = useItems("instances");
  const { show } = useDialog();
  const reason = useWriteReason();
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
    <Page title="Instances" text="Containers on workers, each from an image." actions={create}>
      {synced ? null : <Skeleton rows={3} />}
      {synced && items.length === 0 ? (
        <Empty title="No instance yet" icon={<Box size={18} />} action={create}>
          An instance runs an image on the worker with the most free capacity. Images are{" "}
          <Link to="/settings/instances">in the settings</Link>.
        </Empty>
      ) : null}
      {items.length > 0 ? (
        <TableFrame label="Instances">
          <Head columns={COLUMNS} />
          <tbody>
            {items.map((instance) => (
              <Row
                key={instance.id}
                instance={instance}
                reason={reason}
                onShow={(dialog) => show(dialog, instance.id)}
              />
            ))}
          </tbody>
        </TableFrame>
      ) : null}
      <RecentFailures />
    </Page>
  );
}

function Row(props: {
  instance: Instance;
  reason: string | undefined;
  onShow(dialog: DialogKind): void;
}) {
  const { instance, reason, onShow } = props;
  const { state, nodeName, beforeName, why } = instance.status;
  const run = useRun();
  const restart = useRestart();
  return (
    <tr>
      <td>{instance.name}</td>
      <td data-label="State" className={t["grow"]}>
        <State state={state} tone={state === "Running" ? "ok" : undefined} />
        {why === "" ? null : <div className={t["muted"]}>{why}</div>}
      </td>
      <td data-label="Worker">
        {nodeName}
        {instance.address === "" ? null : <div className={t["muted"]}>{instance.address}</div>}
        {beforeName === "" ? null : <div className={t["muted"]}>moved from {beforeName}</div>}
      </td>
      <td data-label="Class">{instance.class}</td>
      <td data-label="Image">{instance.imageName}</td>
      <td data-label="Flavor">{instance.flavorName}</td>
      <td data-label="Ports">
        {instance.ports.map((port) => `${port.outside} → ${port.inside}`).join(", ")}
      </td>
      <td className={t["actions"]}>
        <Menu
          trigger={
            <IconButton
              name={`Actions for ${instance.name}`}
              icon={<EllipsisVertical size={15} />}
            />
          }
        >
          <MenuItem
            icon={instance.running ? <Square size={14} /> : <Play size={14} />}
            reason={reason}
            onSelect={() => run(instance, !instance.running)}
          >
            {instance.running ? "Stop" : "Start"}
          </MenuItem>
          <MenuItem
            icon={<RotateCw size={14} />}
            reason={reason ?? (state === "Running" ? undefined : "It does not run.")}
            onSelect={() => restart(instance)}
          >
            Restart
          </MenuItem>
          <MenuItem icon={<ScrollText size={14} />} onSelect={() => onShow("instance-log")}>
            Log
          </MenuItem>
          <MenuItem
            icon={<Camera size={14} />}
            reason={reason}
            onSelect={() => onShow("snapshot-instance")}
          >
            Make an image…
          </MenuItem>
          <MenuItem
            icon={<Trash2 size={14} />}
            danger
            reason={reason}
            onSelect={() => onShow("delete-instance")}
          >
            Delete…
          </MenuItem>
        </Menu>
      </td>
    </tr>
  );
}
