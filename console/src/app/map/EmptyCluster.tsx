import type { DialogKind } from "~/platform/navigation/useDialog";
import { Button } from "~/platform/ui/Button";
import { Notice } from "~/platform/ui/Notice";
import styles from "./EmptyCluster.module.css";

/** The first steps for a cluster without inbounds. */
export function EmptyCluster(props: {
  reason: string | undefined;
  onShow(kind: DialogKind): void;
}) {
  return (
    <div className={styles["empty"]}>
      <Notice
        tone="info"
        title="Nobody can connect yet."
        action={
          <Button
            size="small"
            look="primary"
            reason={props.reason}
            onClick={() => props.onShow("new-inbound")}
          >
            New inbound
          </Button>
        }
      >
        Open an entry point on a worker, put it into a route, then add a user.
      </Notice>
    </div>
  );
}
