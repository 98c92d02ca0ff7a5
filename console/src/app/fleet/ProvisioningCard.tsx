import type { Operation } from "~/platform/api/types/work";
import { useDialog } from "~/platform/navigation/useDialog";
import { Button } from "~/platform/ui/Button";
import { Notice } from "~/platform/ui/Notice";
import { State } from "~/platform/ui/State";
import styles from "./ClusterCard.module.css";

/** A cluster that is being created on a server, until it is linked and has a card of its own. */
export function ProvisioningCard({ operation }: { operation: Operation }) {
  const { show } = useDialog();
  const { stages } = operation.status;
  const at = stages.findIndex((stage) => stage.state === "Running");
  return (
    <article className={styles["card"]}>
      <header className={styles["head"]}>
        <h2 className={styles["name"]}>{operation.parameters["name"]}</h2>
        <State state="Provisioning" pill />
        <span className={styles["since"]}>on {operation.parameters["host"]}</span>
      </header>
      <div className={styles["notice"]}>
        <Notice
          tone="info"
          action={
            <Button size="small" onClick={() => show("operation", operation.id)}>
              Show progress
            </Button>
          }
        >
          {at < 0 ? "Waiting to start." : `Step ${at + 1} of ${stages.length}: ${stages[at]?.name}`}
        </Notice>
      </div>
    </article>
  );
}
