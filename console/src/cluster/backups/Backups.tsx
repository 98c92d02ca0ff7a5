import { useQuery } from "@tanstack/react-query";
import { Archive } from "lucide-react";
import { useState } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { Backups as Shown } from "~/platform/api/types/work";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormProblem } from "~/platform/forms/FormProblem";
import { useAction } from "~/platform/forms/useAction";
import { useItems } from "~/platform/live/hooks";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import { Fact, Facts } from "~/platform/ui/Facts";
import { Notice } from "~/platform/ui/Notice";
import { Skeleton } from "~/platform/ui/Skeleton";
import { showToast } from "~/platform/ui/toasts";
import { bytes } from "~/platform/util/bytes";
import { exact, relative } from "~/platform/util/time";
import { useNow } from "~/platform/util/useNow";
import { BackupSchedule } from "./BackupSchedule";
import { SecondDestination } from "./SecondDestination";
import styles from "~/platform/ui/settings.module.css";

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
  const [editing, setEditing] = useState<"schedule" | "second">();
  const shown = asked.data;
  const unset = shown?.to === undefined ? UNSET : undefined;
  const running = made.some((o) => o.status.state === "Running");
  return (
    <Card id="backups" aria-label="Backups of the cluster">
      <CardHead
        title="Backups of the cluster"
        text="Everything that is needed to rebuild it on empty servers."
        action={
          <div className={styles["buttons"]}>
            <Button reason={reason} onClick={() => setEditing("schedule")}>
              Schedule…
            </Button>
            <Button reason={reason ?? unset} onClick={() => setEditing("second")}>
              Second destination…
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
      {editing === "second" && shown ? (
        <SecondDestination
          saved={shown.second}
          onSaved={() => void asked.refetch()}
          onClose={() => setEditing(undefined)}
        />
      ) : null}
      {editing === "schedule" && shown ? (
        <BackupSchedule
          saved={shown}
          onSaved={() => void asked.refetch()}
          onClose={() => setEditing(undefined)}
        />
      ) : null}
    </Card>
  );
}

function start(_: undefined, requestId: string) {
  return call(apiPath("backups"), { method: "POST", body: {}, requestId });
}

function Saved(props: { shown: Shown }) {
  const { to, second, lastGoodAt, nextAt, error } = props.shown;
  const items = props.shown.items.filter(({ place }) => place === to);
  const newest = items[0];
  return (
    <>
      {error === "" ? null : <Notice tone="bad">{error}</Notice>}
      <Facts>
        <Fact name="Destination">
          <code>{to}</code>
        </Fact>
        {second ? (
          <Fact name="Second destination">
            <code>{second.to}</code>
          </Fact>
        ) : null}
        <Fact name="Saves">{selection(props.shown)}</Fact>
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

function selection({ savesData, excluded }: Shown): string {
  if (!savesData) return "Only the cluster's records";
  return excluded.length === 0 ? "Everything" : `Everything except ${excluded.join(", ")}`;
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
