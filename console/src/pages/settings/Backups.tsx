import { useQuery } from "@tanstack/react-query";
import { Archive } from "lucide-react";
import { useState } from "react";
import { call } from "~/api/client";
import { apiPath } from "~/api/paths";
import { asProblem } from "~/api/problem";
import type { Backups as Shown } from "~/api/types/work";
import { useWriteReason } from "~/app/useWriteReason";
import { FormProblem } from "~/forms/FormProblem";
import { useAction } from "~/forms/useAction";
import { useItems } from "~/live/hooks";
import { Button } from "~/ui/Button";
import { Card, CardHead } from "~/ui/Card";
import { Fact, Facts } from "~/ui/Facts";
import { Notice } from "~/ui/Notice";
import { Skeleton } from "~/ui/Skeleton";
import { showToast } from "~/ui/toasts";
import { bytes } from "~/util/bytes";
import { exact, relative } from "~/util/time";
import { useNow } from "~/util/useNow";
import { BackupSchedule } from "./BackupSchedule";
import styles from "./SettingsPage.module.css";

const UNSET = "No destination is set. Choose one in the schedule.";

/** Shows the last and the next backup, and a button to back up now. */
export function Backups() {
  const made = useItems("operations").items.filter((o) => o.type === "backup");
  const states = made.map((o) => `${o.id} ${o.status.state}`).join();
  const asked = useQuery({
    // Refetches when a backup starts or ends.
    queryKey: ["backups", states],
    queryFn: ({ signal }) => call(apiPath("backups"), { signal }),
    placeholderData: (before) => before,
    staleTime: 0,
  });
  const save = useAction(start, () => showToast("Backup started"));
  const reason = useWriteReason();
  const [editing, setEditing] = useState(false);
  const shown = asked.data;
  const unset = shown?.to === undefined ? UNSET : undefined;
  const running = made.some((o) => o.status.state === "Running");
  return (
    <Card id="backups">
      <CardHead
        title="Backups"
        text="The whole cluster in one encrypted file."
        action={
          <div className={styles["buttons"]}>
            <Button reason={reason} onClick={() => setEditing(true)}>
              Schedule…
            </Button>
            <Button
              icon={<Archive size={15} />}
              busy={save.busy || running}
              reason={reason ?? unset}
              onClick={() => void save.run(undefined)}
            >
              Back up now
            </Button>
          </div>
        }
      />
      <div className={styles["pad"]}>
        {asked.error ? (
          <Notice tone="bad">{asProblem(asked.error).detail}</Notice>
        ) : shown === undefined ? (
          <Skeleton rows={3} />
        ) : shown.to === undefined ? (
          <Notice tone="info">{UNSET}</Notice>
        ) : (
          <Saved shown={shown} />
        )}
        <FormProblem problem={save.problem} onAgain={() => void save.again()} />
      </div>
      {editing && shown ? (
        <BackupSchedule
          saved={shown}
          onSaved={() => void asked.refetch()}
          onClose={() => setEditing(false)}
        />
      ) : null}
    </Card>
  );
}

function start(_: undefined, requestId: string) {
  return call(apiPath("backups"), { method: "POST", body: {}, requestId });
}

function Saved(props: { shown: Shown }) {
  const { to, lastGoodAt, nextAt, items, error } = props.shown;
  const newest = items[0];
  return (
    <>
      {error === "" ? null : <Notice tone="bad">{error}</Notice>}
      <Facts>
        <Fact name="Destination">
          <code>{to}</code>
        </Fact>
        <Fact name="Last successful">
          <When at={lastGoodAt} otherwise="None yet" />
        </Fact>
        <Fact name="Next">
          <When at={nextAt} otherwise="On demand" />
        </Fact>
        <Fact name="Kept">
          {newest === undefined ? "None" : `${items.length}, the newest of ${bytes(newest.bytes)}`}
        </Fact>
      </Facts>
    </>
  );
}

export function When(props: { at: string | undefined; otherwise?: string }) {
  const now = useNow();
  return props.at === undefined ? (
    props.otherwise
  ) : (
    <time dateTime={props.at} title={exact(props.at)}>
      {relative(props.at, now)}
    </time>
  );
}
