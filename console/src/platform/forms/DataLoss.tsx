import { useEffect, useRef, useState } from "react";
import { onDataLoss } from "~/platform/api/client";
import { Button } from "~/platform/ui/Button";
import { Dialog, DialogBody, DialogFooter } from "~/platform/ui/Dialog";
import { Notice } from "~/platform/ui/Notice";

interface Question {
  losses: readonly string[];
  answer(confirmed: boolean): void;
}

/** Shows the API's sentences about the data that a write destroys, if there are any. */
export function DataLoss(props: { losses: readonly string[] }) {
  return props.losses.length === 0 ? null : (
    <Notice tone="bad" title="You cannot undo this.">
      {props.losses.map((loss) => (
        <div key={loss}>{loss}</div>
      ))}
    </Notice>
  );
}

/** Asks for a confirmation whenever the API refuses a write because it destroys data. */
export function DataLossPrompt() {
  const [questions, setQuestions] = useState<readonly Question[]>([]);
  const cancel = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    onDataLoss(
      (losses) => new Promise((answer) => setQuestions((all) => [...all, { losses, answer }])),
    );
    return () => onDataLoss(null);
  }, []);
  const [question] = questions;
  if (question === undefined) {
    return null;
  }
  const answer = (confirmed: boolean) => {
    question.answer(confirmed);
    setQuestions((all) => all.filter((each) => each !== question));
  };
  return (
    <Dialog title="Confirm a loss" focus={cancel} onClose={() => answer(false)}>
      <DialogBody>
        <DataLoss losses={question.losses} />
      </DialogBody>
      <DialogFooter>
        <Button ref={cancel} onClick={() => answer(false)}>
          Change nothing
        </Button>
        <Button look="danger" onClick={() => answer(true)}>
          Accept the loss
        </Button>
      </DialogFooter>
    </Dialog>
  );
}
