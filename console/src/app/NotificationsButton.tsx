import { useItems } from "~/platform/live/hooks";
import { Popover } from "@base-ui/react/popover";
import { Bell } from "lucide-react";
import { useState } from "react";
import { Link } from "react-router";
import { groupsOf } from "./fleet/attention";
import { ConcernList } from "./fleet/AttentionCard";
import { useConcerns } from "./fleet/useConcerns";
import { IconButton } from "~/platform/ui/IconButton";
import { plural } from "~/platform/util/words";
import { EventList } from "~/cluster/notifications/EventList";
import { unreadOf, withoutRepeats } from "~/cluster/notifications/events";
import styles from "./NotificationsButton.module.css";
import { RunningList } from "./RunningList";
import { useRunning } from "./useRunning";
import { useSeen } from "~/cluster/notifications/seen";
import { useEvents } from "~/cluster/notifications/useEvents";

const LATEST = 20;

/** The bell. It counts the problems that last and the unread incidents, one for each row. */
export function NotificationsButton() {
  const { events } = useEvents();
  const [seen, mark] = useSeen();
  const [before, setBefore] = useState(seen);
  const [open, setOpen] = useState(false);
  // A failed operation has no cause that could end, so it counts as an incident.
  const problems = groupsOf(
    useConcerns().concerns.filter(
      (c) => (c.tone === "bad" || c.tone === "warn") && c.kind !== "operation",
    ),
  );
  const conditions = useItems("clusters").items.find(({ self }) => self)?.conditions ?? [];
  const running = useRunning();
  const unread = unreadOf(events, seen, conditions);
  const count = problems.length + unread.length;
  const alarm =
    problems.some((p) => p.tone === "bad") || unread.some((e) => e.severity === "alarm");
  const name = count === 0 ? "Notifications" : `Notifications, ${plural(count, "problem")}`;
  const incidents = unreadOf(events, before, conditions);
  const latest = withoutRepeats(events).filter((e) => !incidents.some(({ id }) => id === e.id));

  function change(next: boolean) {
    setOpen(next);
    const newest = events[0];
    if (next && newest !== undefined) {
      setBefore(seen);
      mark(newest.createdAt);
    }
  }

  return (
    <Popover.Root open={open} onOpenChange={change}>
      <Popover.Trigger
        render={
          <IconButton
            name={name}
            className={styles["bell"]}
            icon={
              <>
                <Bell size={16} />
                {running.length > 0 ? <span className={styles["running"]} aria-hidden /> : null}
                {count === 0 ? null : (
                  <span className={alarm ? styles["alarm"] : styles["count"]} aria-hidden>
                    {count}
                  </span>
                )}
              </>
            }
          />
        }
      />
      <Popover.Portal>
        <Popover.Positioner sideOffset={6} align="end" className={styles["place"]}>
          <Popover.Popup
            className={styles["popup"]}
            onClick={(event) => (event.target as Element).closest("a") && setOpen(false)}
          >
            <div className={styles["head"]}>
              <Popover.Title className={styles["title"]}>Notifications</Popover.Title>
              <Link to="/clusters/self/notifications">See all</Link>
            </div>
            {/* Focusable, so that the keyboard can scroll it. */}
            <section className={styles["list"]} aria-label="Problems and events" tabIndex={0}>
              {running.length > 0 ? (
                <>
                  <h3 className={styles["part"]}>Running</h3>
                  <RunningList items={running} />
                </>
              ) : null}
              <h3 className={styles["part"]}>
                {" "}
                {problems.length + incidents.length === 0
                  ? "Nothing needs attention"
                  : "Needs attention"}
              </h3>
              {problems.length > 0 ? <ConcernList groups={problems} /> : null}
              {incidents.length > 0 ? <EventList events={incidents} newerThan={before} /> : null}
              <h3 className={styles["part"]}>Latest</h3>
              <EventList events={latest.slice(0, LATEST)} />
            </section>
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}
