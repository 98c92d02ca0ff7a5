import { Send } from "lucide-react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormProblem } from "~/platform/forms/FormProblem";
import { useAction } from "~/platform/forms/useAction";
import { useItems } from "~/platform/live/hooks";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { Skeleton } from "~/platform/ui/Skeleton";
import { showToast } from "~/platform/ui/toasts";
import { MailForm } from "./MailForm";
import styles from "~/platform/ui/settings.module.css";

/** The mail settings for codes and alarms, with a test button. */
export function Mail() {
  const self = useItems("clusters").items.find((c) => c.self);
  const { run, busy, problem } = useAction(sender("POST", apiPath("mail:test")), answered);
  const reason = useWriteReason();
  if (self === undefined) {
    return <Skeleton rows={3} />;
  }
  const unset = self.mail === undefined ? "Save how mail is sent first." : undefined;
  return (
    <Card>
      <CardHead
        title="Mail"
        text="Sends confirmation codes and alarms. Alarms are batched into one message."
        action={
          <Button
            icon={<Send size={15} />}
            busy={busy}
            reason={reason ?? unset}
            onClick={() => void run(undefined)}
          >
            Send a test message
          </Button>
        }
      />
      {problem === undefined ? null : (
        <div className={styles["pad"]}>
          <FormProblem problem={problem} />
        </div>
      )}
      {/* The key resets the form when the cluster changes. */}
      <MailForm key={self.revision} self={self} />
    </Card>
  );
}

function answered({ answer }: { answer: string }) {
  showToast("The test message is sent", `The mail server said: ${answer}`);
}
