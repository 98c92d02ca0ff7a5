import { useRef } from "react";
import { Button } from "~/platform/ui/Button";
import { Dialog, DialogBody, DialogFooter } from "~/platform/ui/Dialog";
import { FieldStack } from "~/platform/ui/Field";
import { showToast } from "~/platform/ui/toasts";
import { FormProblem } from "./FormProblem";
import { useAction } from "./useAction";

/** An action that has no undo. */
export interface Question {
  title: string;
  /** What follows from it. */
  text: string;
  submit: string;
  /** The toast after it. */
  done: string;

  run(requestId: string): Promise<unknown>;
}

/** Asks before an action. The focus starts on the cancel button. */
export function Confirm(props: Question & { onClose(): void }) {
  const cancel = useRef<HTMLButtonElement>(null);

  const action = useAction(
    (_: undefined, requestId: string) => props.run(requestId),
    () => {
      showToast(props.done);
      props.onClose();
    },
  );
  return (
    <Dialog title={props.title} onClose={props.onClose} focus={cancel}>
      <DialogBody>
        <FieldStack>
          <p>{props.text}</p>
          <FormProblem problem={action.problem} onAgain={() => void action.again()} />
        </FieldStack>
      </DialogBody>
      <DialogFooter>
        <Button ref={cancel} onClick={props.onClose}>
          Cancel
        </Button>
        <Button look="danger" busy={action.busy} onClick={() => void action.run(undefined)}>
          {props.submit}
        </Button>
      </DialogFooter>
    </Dialog>
  );
}
