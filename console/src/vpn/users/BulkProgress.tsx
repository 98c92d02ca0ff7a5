import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import { FormProblem } from "~/platform/forms/FormProblem";
import { useAction } from "~/platform/forms/useAction";
import { useItems } from "~/platform/live/hooks";
import { BULK_CHANGE, hasEnded, operationTitle } from "~/platform/operations/words";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { Button } from "~/platform/ui/Button";
import { Dialog, DialogBody, DialogFooter } from "~/platform/ui/Dialog";
import { FieldStack } from "~/platform/ui/Field";
import { Meter } from "~/platform/ui/Meter";
import { Notice } from "~/platform/ui/Notice";
import { useNow } from "~/platform/util/useNow";
import { plural } from "~/platform/util/words";
import type { BulkResult } from "./bulk";
import { BulkItems } from "./BulkItems";

const POLL_MILLIS = 500;
const NOTICED_MILLIS = 86_400_000;

const stateOf = (result: BulkResult | undefined) => result?.operation?.state ?? "Succeeded";
const isRunning = (result: BulkResult | undefined) =>
  ["Pending", "Running"].includes(stateOf(result));

/** Shows how far a change to many users has come, and stops or resumes its operation. */
export function BulkProgress(props: {
  title: string;
  operation: string | undefined;
  first?: BulkResult;
  onClose(): void;
}) {
  const id = props.operation ?? "";
  const reason = useWriteReason("users");
  const asked = useQuery({
    queryKey: ["users", "results", id],
    queryFn: ({ signal }) => call(apiPath("operations/{operation}/results", id), { signal }),
    enabled: id !== "",
    refetchInterval: ({ state }) =>
      state.data === undefined || isRunning(state.data) ? POLL_MILLIS : false,
    gcTime: 0,
  });
  const action = useAction(
    (verb: "cancel" | "retry", requestId: string) =>
      verb === "cancel"
        ? call(apiPath("operations/{operation}:cancel", id), { method: "POST", requestId })
        : call(apiPath("operations/{operation}:retry", id), {
            method: "POST",
            body: {},
            requestId,
          }),
    () => void asked.refetch(),
  );
  const result = asked.data ?? props.first;
  const running = isRunning(result);
  return (
    <Dialog title={props.title} onClose={props.onClose}>
      <DialogBody>
        <FieldStack>
          {asked.error ? (
            <Notice tone="bad">
              {asProblem(asked.error).detail} The master goes on by itself.
            </Notice>
          ) : null}
          <FormProblem problem={action.problem} onAgain={() => void action.again()} />
          {result ? <Outcome result={result} /> : null}
        </FieldStack>
      </DialogBody>
      <DialogFooter>
        {stateOf(result) === "Succeeded" ? null : (
          <Button
            look={running ? "danger" : "plain"}
            busy={action.busy}
            reason={reason}
            onClick={() => void action.run(running ? "cancel" : "retry")}
          >
            {running ? "Stop" : "Resume"}
          </Button>
        )}
        <Button look={running ? "plain" : "primary"} onClick={props.onClose}>
          {running ? "Continue in background" : "Done"}
        </Button>
      </DialogFooter>
    </Dialog>
  );
}

function Outcome({ result }: { result: BulkResult }) {
  const { changed, unchanged, failed, waiting } = result;
  const done = changed + unchanged + failed;
  const text = `${changed.toLocaleString("en")} of ${plural(done + waiting, "user")} changed${failed > 0 ? `; ${failed.toLocaleString("en")} failed` : ""}.`;
  const stopped = !isRunning(result) && stateOf(result) !== "Succeeded";
  return (
    <>
      <Notice live tone={failed > 0 || stopped ? "warn" : "info"}>
        {text}
        {stateOf(result) === "Failed" ? ` ${result.operation?.result}` : ""}
        {stopped ? ` It has stopped with ${waiting.toLocaleString("en")} still to do.` : ""}
      </Notice>
      {waiting > 0 ? (
        <div>
          <Meter share={done / (done + waiting)} label="Progress" text={text} />
        </div>
      ) : null}
      <BulkItems items={result.items} />
    </>
  );
}

/**
 * Points to the changes that are running, or that were started in the last day and have stopped
 * halfway.
 */
export function BulkNotices() {
  const now = useNow();
  const [open, setOpen] = useState<{ id: string; title: string }>();
  const unfinished = useItems("operations").items.filter(
    (each) =>
      each.type === BULK_CHANGE &&
      each.status.state !== "Succeeded" &&
      (!hasEnded(each) || now - Date.parse(each.createdAt) < NOTICED_MILLIS),
  );
  return (
    <>
      {unfinished.map((each) => (
        <Notice key={each.id} tone={hasEnded(each) ? "warn" : "info"}>
          {operationTitle(each)} {hasEnded(each) ? "has stopped." : "is running."}{" "}
          <Button
            size="small"
            onClick={() => setOpen({ id: each.id, title: operationTitle(each) })}
          >
            Show
          </Button>
        </Notice>
      ))}
      {open ? (
        <BulkProgress title={open.title} operation={open.id} onClose={() => setOpen(undefined)} />
      ) : null}
    </>
  );
}
