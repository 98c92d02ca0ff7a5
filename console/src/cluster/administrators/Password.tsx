import { PasswordForm } from "~/cluster/login/PasswordForm";
import { Card, CardHead } from "~/platform/ui/Card";
import { showToast } from "~/platform/ui/toasts";
import styles from "~/platform/ui/settings.module.css";

export function Password(props: { name: string }) {
  return (
    <Card>
      <CardHead title="Change your password" text={`You are signed in as ${props.name}.`} />
      <PasswordForm
        name={props.name}
        className={styles["form"]}
        submitClassName={styles["submit"]}
        onDone={changed}
      />
    </Card>
  );
}

function changed(): void {
  showToast("Your password is changed");
}
