import { type FormEvent, type ReactNode, useId } from "react";
import { type WriteScope, useWriteReason } from "~/app/useWriteReason";
import { Button } from "~/ui/Button";
import { Dialog, DialogBody, DialogFooter } from "~/ui/Dialog";
import { FieldStack } from "~/ui/Field";
import { FormProblem } from "./FormProblem";
import type { Action } from "./useAction";

/** A dialog with one form: its fields, its error and two buttons. */
export function FormDialog<I>(props: {
  title: string;
  description?: ReactNode;
  submit: string;
  action: Action<I>;
  /** Names of the fields that show their own errors. */
  fields: readonly string[];
  onSubmit(): void;
  /** For edits: resubmits although somebody else has changed the resource. */
  onOverwrite?: () => void;
  onClose(): void;
  /** Whether the form renders the error itself. */
  shown?: boolean;
  reason?: string | undefined;
  scope?: WriteScope;
  children: ReactNode;
  aside?: ReactNode;
}) {
  const { action } = props;
  const id = useId();
  const locked = useWriteReason(props.scope ?? "form");

  function submit(event: FormEvent) {
    event.preventDefault();
    props.onSubmit();
  }

  return (
    <Dialog title={props.title} description={props.description} onClose={props.onClose}>
      <DialogBody>
        <form id={id} onSubmit={submit} noValidate>
          <FieldStack>
            {props.children}
            <FormProblem
              problem={props.shown ? undefined : action.problem}
              fields={props.fields}
              onAgain={() => void action.again()}
              onOverwrite={props.onOverwrite}
            />
          </FieldStack>
        </form>
      </DialogBody>
      <DialogFooter>
        {props.aside}
        <Button onClick={props.onClose}>Cancel</Button>
        <Button
          look="primary"
          type="submit"
          form={id}
          busy={action.busy}
          reason={locked ?? props.reason}
        >
          {props.submit}
        </Button>
      </DialogFooter>
    </Dialog>
  );
}
