import { useState } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Time } from "~/platform/api/types/cluster";
import { Notice } from "~/platform/ui/Notice";
import { showToast } from "~/platform/ui/toasts";
import { exact } from "~/platform/util/time";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";

const DISAGREEMENT_MILLIS = 5 * 60_000;

function send(_: undefined, requestId: string) {
  return call(apiPath("time:set"), { method: "POST", body: {}, requestId });
}

/** Sets cluster time to the active master's clock, after showing the effect on users. */
export default function SetClusterTime(props: { time: Time; onClose(): void }) {
  const { time, onClose } = props;
  const action = useAction(send, () => {
    showToast("Cluster time is set");
    onClose();
  });
  const [ownClock] = useState(Date.now);
  const doubtful = Math.abs(Date.parse(time.clock) - ownClock) > DISAGREEMENT_MILLIS;
  return (
    <FormDialog
      title="Set cluster time"
      submit="Set cluster time"
      action={action}
      onClose={onClose}
    >
      <p>
        Cluster time changes from <b>{exact(time.clusterTime)}</b> to <b>{exact(time.clock)}</b>,
        the time on {time.master}.
      </p>
      {time.usersToExpire > 0 ? <p>Users who expire at once: {time.usersToExpire}</p> : null}
      {time.usersToRestore > 0 ? <p>Users who can connect again: {time.usersToRestore}</p> : null}
      {doubtful ? (
        <Notice tone="warn">
          Your own clock says {exact(ownClock)}. If that is right, correct the clock of{" "}
          {time.master} instead.
        </Notice>
      ) : null}
    </FormDialog>
  );
}
