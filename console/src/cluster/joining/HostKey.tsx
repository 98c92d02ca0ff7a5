import { Fingerprint } from "lucide-react";
import { Button } from "~/platform/ui/Button";
import { CopyLine } from "~/platform/ui/Copy";
import { Dialog, DialogBody, DialogFooter } from "~/platform/ui/Dialog";
import { FieldStack } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import styles from "./HostKey.module.css";

/** Asks the user to confirm the server's SSH host key. */
export function HostKey(props: {
  host: string;
  hostKey: string;
  /** As in the name of its file on the server, such as ed25519. */
  type: string;
  busy: boolean;
  onBack(): void;
  onClose(): void;
  onConfirm(): void;
}) {
  return (
    <Dialog
      title="Is this your server?"
      description={`${props.host} presents this ${props.type} host key.`}
      onClose={props.onClose}
    >
      <DialogBody>
        <FieldStack>
          <div className={styles["key"]}>
            <Fingerprint size={22} aria-hidden />
            <code>{props.hostKey}</code>
          </div>
          <p className={styles["text"]}>
            Compare it with the key on the server, for example in your provider's rescue console:
          </p>
          <CopyLine
            name="Copy command"
            text={`ssh-keygen -lf /etc/ssh/ssh_host_${props.type}_key.pub`}
          />
          <Notice tone="info">
            If they differ, someone may be intercepting the connection to steal the password.
          </Notice>
        </FieldStack>
      </DialogBody>
      <DialogFooter>
        <Button onClick={props.onBack}>Back</Button>
        <Button look="primary" busy={props.busy} onClick={props.onConfirm}>
          They match, connect
        </Button>
      </DialogFooter>
    </Dialog>
  );
}
