import { RotateCcw } from "lucide-react";
import { useCallback, useState } from "react";
import { call } from "~/platform/api/client";
import type { BodyOf } from "~/platform/api/operations";
import { apiPath, linked } from "~/platform/api/paths";
import type { Operation } from "~/platform/api/types/work";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { LoginFields } from "~/cluster/joining/ConnectFields";
import { FormScope } from "~/platform/forms/FormFrame";
import { FormProblem } from "~/platform/forms/FormProblem";
import { loginAgain } from "~/cluster/joining/login";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import { useLive } from "~/platform/live/hooks";
import { Button } from "~/platform/ui/Button";
import { DialogFooter } from "~/platform/ui/Dialog";
import { FieldStack } from "~/platform/ui/Field";
import { ClusterPassword } from "./ClusterPassword";
import styles from "./OperationDialog.module.css";
import { CLUSTER_CONNECT, NODE_CONNECT, hasEnded } from "~/platform/operations/words";

/** Offers Cancel while an operation runs, and Retry after it has failed. */
export function OperationFooter(props: { item: Operation; onClose(): void }) {
  const { item, onClose } = props;
  const { store } = useLive();
  const reason = useWriteReason("operation");
  const form = useForm("RetryOperationRequest", {}, { method: "password" });
  const [asking, setAsking] = useState(false);
  const send = (
    input: BodyOf<"operations/{operation}:retry", "POST"> | "cancel",
    requestId: string,
  ) =>
    input === "cancel"
      ? call(apiPath("operations/{operation}:cancel", item.id), { method: "POST", requestId })
      : call(apiPath("operations/{operation}:retry", item.id), {
          method: "POST",
          body: input,
          requestId,
        });
  const done = useCallback(
    (next: Operation) => {
      store.put("operations", next);
      setAsking(false);
    },
    [store],
  );
  const action = useAction(send, done);

  function retry() {
    if (item.type !== NODE_CONNECT && item.type !== CLUSTER_CONNECT) {
      void action.run({});
    } else if (asking) {
      const server = loginAgain(item.parameters ?? {}, form.body().server ?? {});
      void action.run({ server });
    } else {
      // SSH credentials are not stored and may have been wrong, so ask for them again.
      setAsking(true);
    }
  }

  // An operation that needed a confirmation code cannot be retried; it must be started again.
  const again =
    (item.status.state === "Failed" || item.status.state === "Cancelled") &&
    item.confirmation === undefined;
  return (
    <>
      {asking || action.problem !== undefined ? (
        <div className={styles["retry"]}>
          <FieldStack>
            {asking ? (
              <FormScope form={form} problem={action.problem}>
                <LoginFields />
              </FormScope>
            ) : null}
            <FormProblem problem={action.problem} onAgain={() => void action.again()} />
          </FieldStack>
        </div>
      ) : null}
      {item.type === CLUSTER_CONNECT &&
      item.status.state === "Succeeded" &&
      linked === undefined ? (
        <div className={styles["retry"]}>
          <ClusterPassword cluster={item.status.result} />
        </div>
      ) : null}
      <DialogFooter>
        {hasEnded(item) ? null : (
          <Button
            look="danger"
            busy={action.busy}
            reason={reason}
            onClick={() => void action.run("cancel")}
          >
            Cancel the operation
          </Button>
        )}
        {again ? (
          <Button icon={<RotateCcw size={14} />} busy={action.busy} reason={reason} onClick={retry}>
            {asking ? "Try again now" : "Retry"}
          </Button>
        ) : null}
        <Button look={hasEnded(item) ? "primary" : "plain"} onClick={onClose}>
          {hasEnded(item) ? "Done" : "Continue in background"}
        </Button>
      </DialogFooter>
    </>
  );
}
