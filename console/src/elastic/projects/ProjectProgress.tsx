import { StageList } from "~/cluster/operations/StageList";
import styles from "~/elastic/clusters/Elastic.module.css";
import { useItem } from "~/platform/live/hooks";
import { useDialog } from "~/platform/navigation/useDialog";
import { operationTitle } from "~/platform/operations/words";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";

/** Shows the stages of the operation with this id, or nothing if there is no such operation. */
export function ProjectProgress(props: { operation: string }) {
  const operation = useItem("operations", props.operation);
  const { show } = useDialog();
  if (operation === undefined) {
    return null;
  }
  const title = operationTitle(operation);
  return (
    <Card aria-label={title}>
      <CardHead
        title={title}
        action={<Button onClick={() => show("operation", operation.id)}>Show log</Button>}
      />
      <div className={styles["progress"]} aria-live="polite">
        <StageList stages={operation.status.stages} />
      </div>
    </Card>
  );
}
