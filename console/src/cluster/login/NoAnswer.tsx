import { asProblem } from "~/platform/api/problem";
import { Button } from "~/platform/ui/Button";
import { Notice } from "~/platform/ui/Notice";
import { Frame } from "./Frame";
import styles from "./Frame.module.css";

/** The error page for an unreachable API. */
export function NoAnswer(props: { problem: unknown; onRetry(): void }) {
  return (
    <Frame title="No answer" text="The console cannot reach the API of this master.">
      <div className={styles["form"]}>
        <Notice tone="bad">{asProblem(props.problem).detail}</Notice>
        <Button look="primary" onClick={props.onRetry} className={styles["submit"]}>
          Try again
        </Button>
        <p className={styles["foot"]}>
          Every master serves this page. On a master, <code>covey status</code> says which ones are
          up.
        </p>
      </div>
    </Frame>
  );
}
