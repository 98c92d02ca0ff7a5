import { useEffect, useRef, useState } from "react";
import { call, sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { ConfirmFirewallRequest, PendingFirewall } from "~/platform/api/schema";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormProblem } from "~/platform/forms/FormProblem";
import { useAction } from "~/platform/forms/useAction";
import { Button } from "~/platform/ui/Button";
import { Notice } from "~/platform/ui/Notice";
import { plural } from "~/platform/util/words";
import styles from "./Firewall.module.css";
import { useRefresh } from "./useFirewall";

/** More than the connections that a browser keeps to one server. */
const MAX_ATTEMPTS = 8;

/** Counts down to the rollback of a change, and confirms or discards it. */
export function PendingChange({ change, readAt }: { change: PendingFirewall; readAt: number }) {
  const [now, setNow] = useState(readAt);
  const frame = useRef<HTMLDivElement>(null);
  useEffect(() => {
    frame.current?.scrollIntoView({ block: "center" });
    const timer = setInterval(() => setNow(Date.now()), 1000);
    return () => clearInterval(timer);
  }, []);
  const seconds = Math.max(
    0,
    change.remainingSeconds - Math.round(Math.max(0, now - readAt) / 1000),
  );
  const reason = useWriteReason();
  const refresh = useRefresh();
  const keep = useAction(confirm, refresh);
  const discard = useAction(sender("POST", apiPath("firewall:rollback")), refresh);
  const unproven =
    keep.problem?.code === "unfiltered_connection" || keep.problem?.code === "trial_not_running";
  const { version } = change;
  return (
    <div ref={frame} className={styles["stack"]}>
      <Notice
        tone="warn"
        title={`The change by ${change.author} is rolled back in ${plural(seconds, "second")}.`}
      >
        Confirming opens a new connection, to prove that you can still reach the console.
      </Notice>
      <FormProblem problem={keep.problem ?? discard.problem} />
      <div className={styles["buttons"]}>
        <Button
          look="primary"
          reason={reason}
          busy={keep.busy}
          onClick={() => void keep.run({ version })}
        >
          Confirm
        </Button>
        <Button reason={reason} busy={discard.busy} onClick={() => void discard.run(undefined)}>
          Roll back
        </Button>
        {unproven ? (
          <Button look="danger" onClick={() => void keep.run({ version, force: true })}>
            Confirm anyway
          </Button>
        ) : null}
      </div>
    </div>
  );
}

/** The server closes a connection that is too old, so the next attempt opens a new one. */
async function confirm(
  body: ConfirmFirewallRequest,
  requestId: string,
  attempt = 1,
): Promise<unknown> {
  try {
    return await call(apiPath("firewall:confirm"), { method: "POST", body, requestId });
  } catch (error) {
    if (asProblem(error).code !== "old_connection" || attempt === MAX_ATTEMPTS) {
      throw error;
    }
    return confirm(body, requestId, attempt + 1);
  }
}
