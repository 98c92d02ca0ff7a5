import { Button } from "~/platform/ui/Button";
import { CopyLine } from "~/platform/ui/Copy";
import { Dialog, DialogBody, DialogFooter } from "~/platform/ui/Dialog";
import { FieldStack } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";

/** Shows a secret that cannot be retrieved later. */
export function Once(props: {
  title: string;
  secret: string;
  name: string;
  text: string;
  onClose(): void;
}) {
  return (
    <Dialog title={props.title} onClose={props.onClose}>
      <DialogBody>
        <FieldStack>
          <CopyLine text={props.secret} name={props.name} wrap />
          <Notice tone="warn" title="It is shown only now.">
            {props.text}
          </Notice>
        </FieldStack>
      </DialogBody>
      <DialogFooter>
        <Button look="primary" onClick={props.onClose}>
          I have saved it
        </Button>
      </DialogFooter>
    </Dialog>
  );
}
