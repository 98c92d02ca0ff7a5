import { Camera, Trash2, Undo2 } from "lucide-react";
import { useRef } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Instance, Volume } from "~/platform/api/types/instance";
import { useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormProblem } from "~/platform/forms/FormProblem";
import { useOperation } from "~/platform/operations/useOperation";
import { useItem } from "~/platform/live/hooks";
import styles from "~/guests/instances/Guests.module.css";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { Dialog, DialogBody, DialogFooter } from "~/platform/ui/Dialog";
import { FieldStack } from "~/platform/ui/Field";
import { IconButton } from "~/platform/ui/IconButton";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { binary } from "~/platform/util/bytes";
import { exact } from "~/platform/util/time";
import { useParam } from "~/platform/util/useParam";
import { unreadyReason } from "./VolumeMenu";

type Send = Parameters<typeof useOperation<undefined>>[0];

/** A volume or an instance, with what can be done to its snapshots. */
interface Owner {
  name: string;
  /** What a rollback overwrites, such as "the volume". */
  data: string;
  /** The heading of each snapshot's `detail`. */
  column: string;
  snapshots: readonly { name: string; at: string; detail: string }[];
  user: Instance | undefined;
  reason: string | undefined;
  take(): void;
  rollBack(snapshot: string): Send;
  remove(snapshot: string): Send;
}

const CONFIRMED = { destroyData: true };

/** The snapshots of one volume. */
export function VolumeSnapshots({ volume }: { volume: Volume }) {
  const { show } = useDialog();
  const { id } = volume;
  return (
    <Snapshots
      name={volume.name}
      data="the volume"
      column="Volume size"
      snapshots={volume.snapshots.map((each) => ({ ...each, detail: binary(each.bytes) }))}
      user={useItem("instances", volume.instance)}
      reason={unreadyReason(volume)}
      take={() => show("snapshot-volume", id)}
      rollBack={(name) =>
        sender("POST", apiPath("volumes/{volume}/snapshots/{snapshot}:rollback", id, name))
      }
      remove={(name) =>
        sender("DELETE", apiPath("volumes/{volume}/snapshots/{snapshot}", id, name), CONFIRMED)
      }
    />
  );
}

/** The snapshots of an instance's volumes. They come from the volumes, whose events carry them. */
export function InstanceSnapshots({
  instance,
  volumes,
}: {
  instance: Instance;
  volumes: readonly Volume[];
}) {
  const { show } = useDialog();
  const { id } = instance;
  const parts = volumes.flatMap((volume) =>
    volume.snapshots.map((each) => ({ ...each, volume: volume.name })),
  );
  const snapshots = [...new Map(parts.map(({ name, at }) => [name, at]))]
    .map(([name, at]) => ({
      name,
      at,
      detail: parts
        .filter((part) => part.name === name)
        .map((part) => part.volume)
        .join(", "),
    }))
    .toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at));
  return (
    <Snapshots
      name={instance.name}
      data="its volumes"
      column="Volumes"
      snapshots={snapshots}
      user={instance}
      reason={volumes.some(unreadyReason) ? "One of its volumes is not ready." : undefined}
      take={() => show("snapshot-volumes", id)}
      rollBack={(name) =>
        sender(
          "POST",
          apiPath("instances/{instance}/volume-snapshots/{snapshot}:rollback", id, name),
        )
      }
      remove={(name) =>
        sender(
          "DELETE",
          apiPath("instances/{instance}/volume-snapshots/{snapshot}", id, name),
          CONFIRMED,
        )
      }
    />
  );
}

/** Lists snapshots, newest first. */
function Snapshots(owner: Owner) {
  const { user } = owner;
  const reason = useWriteReason("guests") ?? owner.reason;
  const [restoring, restore] = useParam("rollback", { replace: true });
  const [deleting, remove] = useParam("delete", { replace: true });
  const inUse = user && user.status.state !== "Stopped" ? `Stop ${user.name} first.` : undefined;
  const chosen = owner.snapshots.find(({ name }) => name === (restoring ?? deleting));
  return (
    <Card>
      <CardHead
        title="Snapshots"
        text="A snapshot is stored with its volume, so it is not a backup."
        action={
          <Button icon={<Camera size={15} />} reason={reason} onClick={() => owner.take()}>
            Take a snapshot
          </Button>
        }
      />
      <div className={styles["inside"]}>
        {owner.snapshots.length === 0 ? (
          <p>There is none yet.</p>
        ) : (
          <TableFrame label="Snapshots">
            <Head columns={["Name", "Taken", owner.column, { name: "Actions", hidden: true }]} />
            <tbody>
              {owner.snapshots.toReversed().map(({ name, at, detail }) => (
                <tr key={name}>
                  <td className={t["name"]}>{name}</td>
                  <td data-label="Taken">{exact(at)}</td>
                  <td data-label={owner.column}>{detail}</td>
                  <td className={t["actions"]}>
                    <IconButton
                      name={`Roll back to ${name}`}
                      icon={<Undo2 size={15} />}
                      reason={reason ?? inUse}
                      onClick={() => restore(name)}
                    />
                    <IconButton
                      name={`Delete ${name}`}
                      icon={<Trash2 size={15} />}
                      reason={reason}
                      onClick={() => remove(name)}
                    />
                  </td>
                </tr>
              ))}
            </tbody>
          </TableFrame>
        )}
      </div>
      {chosen ? (
        <Confirm
          owner={owner}
          snapshot={chosen}
          rollback={restoring !== null}
          onClose={() => (restoring === null ? remove(null) : restore(null))}
        />
      ) : null}
    </Card>
  );
}

function Confirm(props: {
  owner: Owner;
  snapshot: Owner["snapshots"][number];
  rollback: boolean;
  onClose(): void;
}) {
  const { owner, snapshot, rollback, onClose } = props;
  const reason = useWriteReason("guests");
  const cancel = useRef<HTMLButtonElement>(null);
  const action = useOperation(
    rollback ? owner.rollBack(snapshot.name) : owner.remove(snapshot.name),
    onClose,
  );
  return (
    <Dialog
      title={`${rollback ? `Roll back ${owner.name} to` : "Delete snapshot"} ${snapshot.name}`}
      focus={cancel}
      onClose={onClose}
    >
      <DialogBody>
        <FieldStack>
          <p>
            {rollback
              ? `This returns ${owner.data} to ${exact(snapshot.at)}. The present data goes to the trash for seven days.`
              : "You can no longer roll back to it. The present data does not change."}
          </p>
          <FormProblem problem={action.problem} onAgain={() => void action.again()} />
        </FieldStack>
      </DialogBody>
      <DialogFooter>
        <Button ref={cancel} onClick={onClose}>
          Cancel
        </Button>
        <Button
          look={rollback ? "primary" : "danger"}
          busy={action.busy}
          reason={reason}
          onClick={() => void action.run(undefined)}
        >
          {rollback ? "Roll back" : "Delete snapshot"}
        </Button>
      </DialogFooter>
    </Dialog>
  );
}
