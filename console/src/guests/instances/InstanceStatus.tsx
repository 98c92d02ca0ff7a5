import type { Instance } from "~/platform/api/types/instance";
import { Advice } from "~/platform/navigation/Advice";
import { useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { useItem } from "~/platform/live/hooks";
import { Button } from "~/platform/ui/Button";
import { State } from "~/platform/ui/State";
import { tableStyles as t } from "~/platform/ui/Table";
import styles from "./Guests.module.css";
import { pendingOf } from "./guest";
import { useMigration } from "./useMigration";
import { useRestart } from "./useRun";

/** An instance's state and its reason, with a migration or a restart that is due. */
export function InstanceStatus(props: { instance: Instance }) {
  const { instance } = props;
  const { state, why } = instance.status;
  const { show } = useDialog();
  const reason = useWriteReason("guests");
  const restart = useRestart();
  const migration = useMigration(instance);
  const target = useItem("nodes", migration?.parameters?.["node"]);
  const pending = pendingOf(instance);
  return (
    <div className={styles["lines"]}>
      <State state={state} tone={state === "Running" ? "ok" : undefined} />
      {why === "" ? null : (
        <div className={t["muted"]}>
          <Advice text={why} />
        </div>
      )}
      {migration ? (
        <div className={styles["todo"]}>
          <span>Migrating{target ? ` to ${target.name}` : ""}</span>
          <Button size="small" onClick={() => show("operation", migration.id)}>
            Show progress
          </Button>
        </div>
      ) : null}
      {pending === "" || migration ? null : (
        <div className={styles["todo"]}>
          <span className={styles["warn"]}>Restart needed: {pending}</span>
          <Button size="small" reason={reason} onClick={() => restart(instance)}>
            Restart now
          </Button>
        </div>
      )}
    </div>
  );
}
