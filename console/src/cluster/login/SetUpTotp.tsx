import { TotpForm } from "./TotpForm";
import { Button } from "~/platform/ui/Button";
import { Frame } from "./Frame";
import styles from "./Frame.module.css";

/** Has the user set up a required second factor before the console opens. */
export default function SetUpTotp(props: { onDone(): void; onCancel(): void }) {
  return (
    <Frame title="Set up a second factor" text="This cluster requires one.">
      <TotpForm className={styles["form"]} submitClassName={styles["submit"]} onDone={props.onDone}>
        <Button look="quiet" onClick={props.onCancel}>
          Log in as someone else
        </Button>
      </TotpForm>
    </Frame>
  );
}
