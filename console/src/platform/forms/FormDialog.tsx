import { type ReactNode, useId } from "react";
import { type WriteScope, useWriteReason } from "~/platform/session/useWriteReason";
import { Button } from "~/platform/ui/Button";
import { Dialog, DialogBody, DialogFooter } from "~/platform/ui/Dialog";
import { fieldStack } from "~/platform/ui/Field";
import { FormFrame, type Sending } from "./FormFrame";

/** A dialog with one form: its fields, its error and two buttons. */
export function FormDialog<I, B = undefined>(
  props: Sending<B, I> & {
    title: string;
    description?: ReactNode;
    submit: string;
    onClose(): void;
    reason?: string | undefined;
    scope?: WriteScope;
    aside?: ReactNode;
  },
) {
  const id = useId();
  const locked = useWriteReason(props.scope ?? "form");
  return (
    <Dialog title={props.title} description={props.description} onClose={props.onClose}>
      <DialogBody>
        <FormFrame<I, B> {...props} id={id} className={fieldStack} />
      </DialogBody>
      <DialogFooter>
        {props.aside}
        <Button onClick={props.onClose}>Cancel</Button>
        <Button
          look="primary"
          type="submit"
          form={id}
          busy={props.action.busy}
          reason={locked ?? props.reason}
        >
          {props.submit}
        </Button>
      </DialogFooter>
    </Dialog>
  );
}
