import { Check, Monitor, X } from "lucide-react";
import { useCallback } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { Button } from "~/platform/ui/Button";
import { State } from "~/platform/ui/State";
import { FormProblem } from "~/platform/forms/FormProblem";
import styles from "./JoinRequests.module.css";
import { type Asked, outcomeOf, rolesOf, titleOf, waiting } from "./joining";
import { useAction } from "~/platform/forms/useAction";

type Verb = "approve" | "reject";

/**
 * Lists join requests with their keys and buttons to approve or reject them. A rejected machine has
 * ended its join and deleted its key, so it cannot be approved later.
 */
export function JoinRequests(props: { asked: readonly Asked[] }) {
  return (
    <>
      {waiting(props.asked) === 0 ? null : (
        <p className={styles["compare"]}>
          Approve a machine only if its key matches the one that the machine itself prints.
        </p>
      )}
      <ul aria-label="Machines that ask to join">
        {props.asked.map((each) => (
          <Request key={each.request.id} {...each} />
        ))}
      </ul>
    </>
  );
}

function Request({ string, request }: Asked) {
  const reason = useWriteReason();
  const send = useCallback(
    (verb: Verb, requestId: string) =>
      call(apiPath(`join-strings/{joinString}:${verb}`, string.id), {
        method: "POST",
        body: { request: request.id },
        requestId,
      }),
    [string.id, request.id],
  );
  // The result arrives through the event stream.
  const action = useAction(send);
  const title = titleOf(request);
  const outcome = outcomeOf(request);
  const decided = request.decision !== "waiting";
  const again = decided ? " after all" : "";
  return (
    <li className={styles["request"]}>
      <Monitor size={16} className={styles["icon"]} aria-hidden />
      <div className={styles["words"]}>
        <p className={styles["title"]}>
          <span className={styles["name"]}>{title}</span>
          {decided ? (
            <State
              state={request.decision}
              tone={request.decision === "approved" ? "busy" : "idle"}
              pill
            />
          ) : null}
        </p>
        <p className={styles["facts"]}>
          {rolesOf(request.roles)}, asks from <span>{request.from}</span>
        </p>
        <p className={styles["key"]}>
          <span className="visually-hidden">Key </span>
          <code>{request.fingerprint}</code>
        </p>
        {outcome === undefined ? null : <p className={styles["facts"]}>{outcome}</p>}
        <FormProblem problem={action.problem} onAgain={() => void action.again()} />
      </div>
      <div className={styles["buttons"]}>
        {decided ? null : (
          <Button
            size="small"
            look="primary"
            icon={<Check size={14} />}
            aria-label={`Approve ${title}`}
            busy={action.busy}
            reason={reason}
            onClick={() => void action.run("approve")}
          >
            Approve
          </Button>
        )}
        {request.decision === "rejected" ? null : (
          <Button
            size="small"
            icon={<X size={14} />}
            aria-label={`Reject${again} ${title}`}
            busy={action.busy}
            reason={reason}
            onClick={() => void action.run("reject")}
          >
            Reject{again}
          </Button>
        )}
      </div>
    </li>
  );
}
