import { Camera, Trash2, Undo2 } from "lucide-react";
import { useRef } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Volume } from "~/platform/api/types/instance";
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

const COLUMNS = ["Name", "Taken", "Volume size", { name: "Actions", hidden: true }] as const;

/** The snapshots of a volume, newest first. */
export function Snapshots(props: { volume: Volume }) {
  const { volume } = props;
  const { show } = useDialog();
  const reason = useWriteReason("guests") ?? unreadyReason(volume);
  const [restoring, restore] = useParam("rollback", { replace: true });
  const [deleting, remove] = useParam("delete", { replace: true });
  const user = useItem("instances", volume.instance);
  const inUse = user && user.status.state !== "Stopped" ? `Stop ${user.name} first.` : undefined;
  const chosen = volume.snapshots.find(({ name }) => name === (restoring ?? deleting));
  return (
    <Card>
      <CardHead
        title="Snapshots"
        text="A snapshot is stored with its volume, so it is not a backup."
        action={
          <Button
            icon={<Camera size={15} />}
            reason={reason}
            onClick={() => show("snapshot-volume", volume.id)}
          >
            Take a snapshot
          </Button>
        }
      />
      <div className={styles["inside"]}>
        {volume.snapshots.length === 0 ? (
          <p>There is none yet.</p>
        ) : (
          <TableFrame label="Snapshots">
            <Head columns={COLUMNS} />
            <tbody>
              {volume.snapshots.toReversed().map(({ name, at, bytes }) => (
                <tr key={name}>
                  <td className={t["name"]}>{name}</td>
                  <td data-label="Taken">{exact(at)}</td>
                  <td data-label="Volume size">{binary(bytes)}</td>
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
          volume={volume}
          snapshot={chosen}
          rollback={restoring !== null}
          onClose={() => (restoring === null ? remove(null) : restore(null))}
        />
      ) : null}
    </Card>
  );
}

function Confirm(props: {
  volume: Volume;
  snapshot: Volume["snapshots"][number];
  rollback: boolean;
  onClose(): void;
}) {
  const { volume, snapshot, rollback, onClose } = props;
  const reason = useWriteReason("guests");
  const cancel = useRef<HTMLButtonElement>(null);
  const action = useOperation(
    rollback
      ? sender(
          "POST",
          apiPath("volumes/{volume}/snapshots/{snapshot}:rollback", volume.id, snapshot.name),
          { destroyData: true },
        )
      : sender(
          "DELETE",
          apiPath("volumes/{volume}/snapshots/{snapshot}", volume.id, snapshot.name),
          { destroyData: true },
        ),
    onClose,
  );
  return (
    <Dialog
      title={`${rollback ? `Roll back ${volume.name} to` : "Delete snapshot"} ${snapshot.name}`}
      focus={cancel}
      onClose={onClose}
    >
      <DialogBody>
        <FieldStack>
          <p>
            {rollback
              ? `Everything written to the volume since ${exact(snapshot.at)} is lost.`
              : "You can no longer roll back to it. The volume's data does not change."}
          </p>
          <FormProblem problem={action.problem} onAgain={() => void action.again()} />
        </FieldStack>
      </DialogBody>
      <DialogFooter>
        <Button ref={cancel} onClick={onClose}>
          Cancel
        </Button>
        <Button
          look="danger"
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
