import { useCallback } from "react";
import type { Session } from "~/platform/api/types/work";
import { PasswordForm } from "./PasswordForm";
import { Button } from "~/platform/ui/Button";
import { Frame } from "./Frame";
import styles from "./Frame.module.css";

/** Forces the change of an initial or reset password before the console opens. */
export default function ChangePassword(props: {
  session: Session;
  onDone(session: Session): void;
  onCancel(): void;
}) {
  const { session, onDone } = props;
  const done = useCallback(
    (next: Session | undefined) => onDone({ ...session, ...next, mustChangePassword: false }),
    [session, onDone],
  );
  return (
    <Frame title="Choose a password" text={`The password of ${session.admin} is temporary.`}>
      <PasswordForm
        name={session.admin}
        className={styles["form"]}
        submitClassName={styles["submit"]}
        onDone={done}
      >
        <Button look="quiet" onClick={props.onCancel}>
          Log in as someone else
        </Button>
      </PasswordForm>
    </Frame>
  );
}
