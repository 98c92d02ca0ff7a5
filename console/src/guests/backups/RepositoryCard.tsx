import { ArchiveRestore, History, Trash2 } from "lucide-react";
import { useEffect, useState } from "react";
import { Link } from "react-router";
import { sender } from "~/platform/api/client";
import { SELF, apiPath } from "~/platform/api/paths";
import type { Repository, RepositoryItem } from "~/platform/api/types/instance";
import type { Operation } from "~/platform/api/types/work";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useDialog } from "~/platform/navigation/useDialog";
import { useOperation } from "~/platform/operations/useOperation";
import { CopyDialog } from "~/guests/instances/CopyDialog";
import styles from "~/guests/instances/Guests.module.css";
import { ListState } from "~/platform/kinds/ListState";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { IconButton } from "~/platform/ui/IconButton";
import { Notice } from "~/platform/ui/Notice";
import { Head, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { warn } from "~/platform/ui/toasts";
import { binary } from "~/platform/util/bytes";
import { exact } from "~/platform/util/time";
import { RestoreInPlace } from "./RestoreInPlace";
import RestoreVolume from "./RestoreVolume";
import { ScheduleRepository } from "./ScheduleRepository";
import { useBackupList } from "./useBackupList";

const COLUMNS = [
  "Name",
  "Type",
  "Saved",
  "Volumes",
  "Backup",
  { name: "Actions", hidden: true },
] as const;

const TYPES = {
  project: "Project",
  container: "Container",
  vm: "Virtual machine",
  volume: "Volume",
};
const ACTIVE_MASTER = "active-master";

interface Props {
  repository: Repository;
  onChange(): void;
}

/** One repository with its schedule and its backups. */
export function RepositoryCard(props: Props) {
  const { name, to, nodeName, error, verifyError } = props.repository;
  const [dialog, setDialog] = useState<"schedule" | "remove">();
  const reason = useWriteReason();
  const onClose = () => setDialog(undefined);
  return (
    <Card aria-label={name}>
      <CardHead
        title={<Link to={`${SELF}/backups/${props.repository.id}`}>{name}</Link>}
        text={
          <>
            <code>{to}</code>
            {nodeName
              ? ` on ${nodeName === ACTIVE_MASTER ? "the active master" : nodeName}`
              : ""}.{" "}
            {scheduleText(props.repository)}
          </>
        }
      />
      <div className={styles["inside"]}>
        <div className={styles["todo"]}>
          <Start
            label="Back up now"
            send={sender("POST", apiPath("backup-repositories/{repository}/backups", name))}
            body={{}}
          />
          <Start
            label="Verify"
            send={sender("POST", apiPath("backup-repositories/{repository}:verify", name))}
            body={undefined}
          />
          <Button reason={reason} onClick={() => setDialog("schedule")}>
            Schedule…
          </Button>
          <Button reason={reason} onClick={() => setDialog("remove")}>
            Remove…
          </Button>
        </div>
      </div>
      {error ? (
        <div className={styles["inside"]}>
          <Notice tone="bad" title="The latest backup failed.">
            {error}
          </Notice>
        </div>
      ) : null}
      {verifyError ? (
        <div className={styles["inside"]}>
          <Notice tone="bad" title="The latest verification failed.">
            {verifyError}
          </Notice>
        </div>
      ) : null}
      <Backups repository={name} />
      {dialog === "schedule" ? <ScheduleRepository {...props} onClose={onClose} /> : null}
      {dialog === "remove" ? <Remove {...props} onClose={onClose} /> : null}
    </Card>
  );
}

function scheduleText({ schedule, nextAt }: Repository): string {
  const { everyHours, verifyEveryHours, instances } = schedule;
  const who = instances.length === 0 ? "all projects and instances" : instances.join(", ");
  const when = everyHours === 0 ? "on demand" : `every ${everyHours} h`;
  const checks = verifyEveryHours === 0 ? "" : ` Verifies all data every ${verifyEveryHours} h.`;
  return `Backs up ${who} ${when}${nextAt ? `, next at ${exact(nextAt)}` : ""}.${checks}`;
}

function Start<B>(props: {
  label: string;
  send(body: B, requestId: string): Promise<Operation>;
  body: NoInfer<B>;
}) {
  const reason = useWriteReason("guests");
  const { run, busy, problem } = useOperation((_: undefined, requestId) =>
    props.send(props.body, requestId),
  );
  useEffect(() => problem && warn("It did not start", problem.detail), [problem]);
  return (
    <Button busy={busy} reason={reason} onClick={() => void run(undefined)}>
      {props.label}
    </Button>
  );
}

function Backups({ repository }: { repository: string }) {
  const { items, error } = useBackupList(
    apiPath("backup-repositories/{repository}/contents", repository),
  );
  const { show } = useDialog();
  const [restoring, restore] = useState<RepositoryItem>();
  const [replacing, replace] = useState<RepositoryItem>();
  const [deleting, remove] = useState<RepositoryItem>();
  const reason = useWriteReason("guests");
  return (
    <>
      <ListState items={items} error={error} empty="There is no backup yet.">
        {(all) => (
          <TableFrame label={`Backups in ${repository}`}>
            <Head columns={COLUMNS} />
            <tbody>
              {all.map((backup) => (
                <tr key={backup.id}>
                  <td className={t["name"]}>{backup.name}</td>
                  <td data-label="Type">{TYPES[backup.type]}</td>
                  <td data-label="Saved">{exact(backup.savedAt)}</td>
                  <td data-label="Volumes">{binary(backup.diskBytes)}</td>
                  <td data-label="Backup">
                    <code>{backup.id}</code>
                  </td>
                  <td className={t["actions"]}>
                    {backup.type === "container" || backup.type === "vm" ? (
                      <IconButton
                        name={`Restore ${backup.id} in place`}
                        icon={<History size={15} />}
                        reason={reason}
                        onClick={() => replace(backup)}
                      />
                    ) : null}
                    <IconButton
                      name={`Restore ${backup.id}`}
                      icon={<ArchiveRestore size={15} />}
                      reason={reason}
                      onClick={() =>
                        backup.type === "project"
                          ? show("restore-project", `${backup.id}/${repository}`)
                          : restore(backup)
                      }
                    />
                    <IconButton
                      name={`Delete ${backup.id}`}
                      icon={<Trash2 size={15} />}
                      reason={reason}
                      onClick={() => remove(backup)}
                    />
                  </td>
                </tr>
              ))}
            </tbody>
          </TableFrame>
        )}
      </ListState>
      {replacing ? (
        <RestoreInPlace
          repository={repository}
          backup={replacing}
          onClose={() => replace(undefined)}
        />
      ) : null}
      {restoring?.type === "volume" ? (
        <RestoreVolume
          item={restoring}
          from={{ repository, backup: restoring.id }}
          onClose={() => restore(undefined)}
        />
      ) : restoring ? (
        <CopyDialog
          title={`Restore ${restoring.name}`}
          description={`Creates a new instance from the backup of ${exact(restoring.savedAt)}.`}
          submit="Restore"
          name={restoring.name}
          path={apiPath(
            "backup-repositories/{repository}/backups/{backup}:restore",
            repository,
            restoring.id,
          )}
          onStarted={() => restore(undefined)}
          onClose={() => restore(undefined)}
        />
      ) : null}
      {deleting ? (
        <Delete repository={repository} backup={deleting} onClose={() => remove(undefined)} />
      ) : null}
    </>
  );
}

function Delete(props: { repository: string; backup: RepositoryItem; onClose(): void }) {
  const { backup, onClose } = props;
  const action = useOperation(
    sender(
      "DELETE",
      apiPath("backup-repositories/{repository}/backups/{backup}", props.repository, backup.id),
      { destroyData: true },
    ),
    onClose,
  );
  return (
    <FormDialog
      title={`Delete backup ${backup.id}`}
      submit="Delete backup"
      action={action}
      onClose={onClose}
    >
      <p>
        You can no longer restore {backup.name} as of {exact(backup.savedAt)}.
      </p>
    </FormDialog>
  );
}

function Remove(props: Props & { onClose(): void }) {
  const { name } = props.repository;
  const action = useAction(
    sender("DELETE", apiPath("backup-repositories/{repository}", name)),
    props.onChange,
  );
  return (
    <FormDialog
      title={`Remove ${name}`}
      submit="Remove repository"
      action={action}
      onClose={props.onClose}
    >
      <p>Its backups stay where they are. You need the passphrase to add it again.</p>
    </FormDialog>
  );
}
