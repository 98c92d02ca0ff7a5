import { Since } from "~/platform/kinds/Conditions";
import { ChevronRight, CircleCheck } from "lucide-react";
import { Link } from "react-router";
import { Advice } from "~/platform/navigation/Advice";
import { Card, CardHead } from "~/platform/ui/Card";
import { Dot } from "~/platform/ui/State";
import { type Concern, type ConcernGroup, groupsOf } from "./attention";
import styles from "./AttentionCard.module.css";
import { useConcerns } from "./useConcerns";

/** The most problems that an open group lists. */
const MOST_MEMBERS = 50;

export function AttentionCard() {
  const { concerns, synced } = useConcerns();
  return (
    <Card className={styles["card"]}>
      <CardHead title="Needs attention" />
      {concerns.length === 0 ? (
        <p className={styles["well"]}>
          <CircleCheck size={15} aria-hidden /> {synced ? "Nothing: all is well." : "Looking…"}
        </p>
      ) : (
        <ConcernList groups={groupsOf(concerns)} />
      )}
    </Card>
  );
}

export function ConcernList(props: { groups: readonly ConcernGroup[] }) {
  return (
    <ul aria-label="Needs attention">
      {props.groups.map((group) =>
        group.members.length > 1 ? <Group key={group.id} group={group} /> : group.members.map(row),
      )}
    </ul>
  );
}

function Group(props: { group: ConcernGroup }) {
  const { tone, title, members } = props.group;
  const more = members.length - MOST_MEMBERS;
  return (
    <li>
      <details className={styles["group"]}>
        <summary className={styles["concern"]}>
          <Dot tone={tone} />
          <b>{title}</b>
          <ChevronRight size={15} aria-hidden />
        </summary>
        <ul>{members.slice(0, MOST_MEMBERS).map(row)}</ul>
        {more > 0 ? <p className={styles["well"]}>And {more} more.</p> : null}
      </details>
    </li>
  );
}

function row(concern: Concern) {
  return (
    <li key={concern.id} className={styles["concern"]}>
      <Dot tone={concern.tone} />
      <div>
        {concern.linked ? (
          <a href={concern.to} className={styles["title"]}>
            {concern.title}
          </a>
        ) : (
          <Link to={concern.to} className={styles["title"]}>
            {concern.title}
          </Link>
        )}
        {concern.text || concern.since ? (
          <p className={styles["text"]}>
            <Advice text={concern.text} /> {concern.since ? <Since time={concern.since} /> : null}
          </p>
        ) : null}
      </div>
      <ChevronRight size={15} aria-hidden />
    </li>
  );
}
