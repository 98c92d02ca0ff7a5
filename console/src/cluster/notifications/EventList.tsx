import { Bell, CircleAlert, Info, TriangleAlert } from "lucide-react";
import type { Node } from "~/platform/api/types/cluster";
import type { Event, Operation } from "~/platform/api/types/work";
import { Advice } from "~/platform/navigation/Advice";
import { useItems } from "~/platform/live/hooks";
import { operationTitle } from "~/platform/operations/words";
import { Empty } from "~/platform/ui/Empty";
import { cx } from "~/platform/util/cx";
import { exact, relative } from "~/platform/util/time";
import { useNow } from "~/platform/util/useNow";
import type { CountedEvent } from "./events";
import styles from "./EventList.module.css";

const ICONS = { notice: Info, warning: TriangleAlert, alarm: CircleAlert } as const;

export function EventList(props: { events: readonly CountedEvent[]; newerThan?: string }) {
  const now = useNow();
  const operations = useItems("operations").items;
  const nodes = useItems("nodes").items;
  if (props.events.length === 0) {
    return (
      <Empty title="Nothing has happened" icon={<Bell size={18} />}>
        Events appear here when nodes join or fail, or users reach their limits.
      </Empty>
    );
  }
  return (
    <ol className={styles["list"]}>
      {props.events.map((event) => {
        const Icon = ICONS[event.severity];
        const fresh = props.newerThan !== undefined && event.createdAt > props.newerThan;
        return (
          <li key={event.id} className={cx(styles["event"], fresh && styles["fresh"])}>
            <Icon size={15} className={styles[event.severity]} aria-label={event.severity} />
            <p className={styles["text"]}>
              <Advice text={textOf(event, operations, nodes)} />
              {(event.times ?? 1) > 1 ? (
                <span className={styles["times"]}> {event.times} times</span>
              ) : null}
            </p>
            <time
              className={styles["time"]}
              dateTime={event.createdAt}
              title={exact(event.createdAt)}
            >
              {relative(event.createdAt, now)}
            </time>
          </li>
        );
      })}
    </ol>
  );
}

const ID = /[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g;

/** An event's text, with operation and node ids replaced by their titles and names. */
function textOf(event: Event, operations: readonly Operation[], nodes: readonly Node[]): string {
  const operation = operations.find((o) => event.subject === `operation/${o.id}`);
  if (event.reason !== "operation_ended" || operation === undefined) {
    return event.text.replace(ID, (id) => nodes.find((node) => node.id === id)?.name ?? id);
  }
  const title = operationTitle(operation);
  if (event.severity !== "notice") {
    const { state, result } = operation.status;
    return state === "Failed" ? `${title} failed. ${result}` : `${title} failed.`;
  }
  return `${title} ${operation.status.state === "Cancelled" ? "was cancelled" : "succeeded"}.`;
}
