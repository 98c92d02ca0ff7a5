import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormFrame, type Sending } from "~/platform/forms/FormFrame";
import { FormProblem } from "~/platform/forms/FormProblem";
import type { Action } from "~/platform/forms/useAction";
import { Button } from "~/platform/ui/Button";
import styles from "~/platform/ui/settings.module.css";

/** A form inside a card of the settings, with a button that saves it. */
export function SettingsForm<I, B>(
  props: Sending<B, I> & {
    submit: string;
    /** Why it cannot be saved yet. */
    reason?: string | undefined;
    /** A second button, and the action that it runs. */
    other?: { label: string; danger?: boolean; action: Action<undefined> } | undefined;
  },
) {
  const { other } = props;
  const locked = useWriteReason();
  const footer = (
    <>
      <FormProblem problem={other?.action.problem} />
      <div className={styles["buttons"]}>
        <Button
          look="primary"
          type="submit"
          busy={props.action.busy}
          reason={locked ?? props.reason}
        >
          {props.submit}
        </Button>
        {other ? (
          <Button
            look={other.danger ? "danger" : "plain"}
            busy={other.action.busy}
            reason={locked}
            onClick={() => void other.action.run(undefined)}
          >
            {other.label}
          </Button>
        ) : null}
      </div>
    </>
  );
  return <FormFrame<I, B> {...props} className={styles["form"]} footer={footer} />;
}
