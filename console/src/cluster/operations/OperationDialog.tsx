import type { Operation } from "~/platform/api/types/work";
import { Advice } from "~/platform/navigation/Advice";
import { Dialog, DialogBody } from "~/platform/ui/Dialog";
import { FieldStack } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { State } from "~/platform/ui/State";
import { exact } from "~/platform/util/time";
import { who } from "~/platform/util/words";
import { CodeField } from "./CodeField";
import { LogLines } from "./LogLines";
import { OperationFooter } from "./OperationFooter";
import styles from "./OperationDialog.module.css";
import { StageList } from "./StageList";
import { operationTitle, resultText } from "~/platform/operations/words";

/** Shows an operation live: its stages, log, result and actions. */
export default function OperationDialog(props: { item: Operation; onClose(): void }) {
  const { item, onClose } = props;
  const { status } = item;
  const again = status.attempt > 1 ? `, try ${status.attempt}` : "";
  return (
    <Dialog
      place="side"
      wide
      title={
        <span className={styles["title"]}>
          {operationTitle(item)}
          <State state={status.state} pill />
        </span>
      }
      description={`By ${who(item.actor)}, ${exact(item.createdAt)}${again}`}
      onClose={onClose}
    >
      <DialogBody>
        <FieldStack>
          <div aria-live="polite">
            <StageList stages={status.stages} />
          </div>
          {status.state === "Failed" && !status.stages.some((s) => s.state === "Failed") ? (
            <Notice tone="bad" title="It failed.">
              <Advice text={status.result} />
            </Notice>
          ) : null}
          {status.state === "Succeeded" && status.result ? (
            <Notice tone="info">{resultText(item)}</Notice>
          ) : null}
          {status.state === "AwaitingCode" ? <CodeField item={item} /> : null}
          <LogLines lines={status.log} />
        </FieldStack>
      </DialogBody>
      <OperationFooter item={item} onClose={onClose} />
    </Dialog>
  );
}
