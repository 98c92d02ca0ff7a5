import { type ReactNode, useState } from "react";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import styles from "~/platform/ui/settings.module.css";

/** A card with one button, which opens the dialog of an action that stops the whole cluster. */
export function DangerCard(props: {
  title: string;
  text: string;
  button: string;
  renderDialog(onClose: () => void): ReactNode;
}) {
  const [open, setOpen] = useState(false);
  const reason = useWriteReason("topology");
  return (
    <Card>
      <CardHead title={props.title} text={props.text} />
      <div className={styles["form"]}>
        <Button
          look="danger"
          reason={reason}
          className={styles["submit"]}
          onClick={() => setOpen(true)}
        >
          {props.button}
        </Button>
      </div>
      {open ? props.renderDialog(() => setOpen(false)) : null}
    </Card>
  );
}
