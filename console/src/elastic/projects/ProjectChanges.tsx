import type { ProjectPlan } from "~/platform/api/types/cluster";
import { DataLoss } from "~/platform/forms/DataLoss";
import { Advice } from "~/platform/navigation/Advice";
import { Check } from "~/platform/ui/CheckList";
import { Notice } from "~/platform/ui/Notice";
import { State } from "~/platform/ui/State";
import styles from "./Projects.module.css";

type Change = ProjectPlan["changes"][number];

const TONES = { create: "ok", update: "warn", delete: "bad", unchanged: "idle" } as const;

/** Shows the plan of a deploy or a rollback, and asks for a confirmation of its losses. */
export function ProjectChanges(props: {
  plan: ProjectPlan;
  confirmed: boolean;
  onConfirm(confirmed: boolean): void;
}) {
  const { changes, notes, destroys } = props.plan;
  return (
    <>
      <DataLoss losses={destroys} />
      {destroys.length > 0 ? (
        <Check
          label="I accept these consequences"
          checked={props.confirmed}
          onChange={props.onConfirm}
        />
      ) : null}
      <ul className={styles["changes"]} aria-label="Changes">
        {changes.map((change) => (
          <li key={`${change.action} ${change.kind} ${change.name}`}>
            <div className={styles["change"]}>
              <span>
                <strong>{change.name}</strong>{" "}
                <span className={styles["muted"]}>{change.kind}</span>
              </span>
              <State state={change.action} tone={TONES[change.action]} />
            </div>
            <Fields change={change} />
          </li>
        ))}
      </ul>
      {notes.length > 0 ? (
        <Notice tone="info">
          <Lines lines={notes} />
        </Notice>
      ) : null}
    </>
  );
}

/** Why a plan cannot be carried out yet. */
export function whyUnconfirmed(plan: ProjectPlan, confirmed: boolean): string | undefined {
  return plan.destroys.length > 0 && !confirmed ? "Accept the consequences first." : undefined;
}

/** Lists sentences of the API. */
export function Lines({ lines }: { lines: readonly string[] }) {
  return (
    <ul className={styles["lines"]}>
      {[...new Set(lines)].map((line) => (
        <li key={line}>
          <Advice text={line} />
        </li>
      ))}
    </ul>
  );
}

function Fields({ change: { action, fields } }: { change: Change }) {
  return fields.length === 0 ? null : (
    <dl className={styles["fields"]}>
      {fields.map(({ field, from, to }) => (
        <div key={field}>
          <dt className={styles["muted"]}>{field}</dt>
          <dd>{action === "create" ? shown(to) : `${shown(from)} → ${shown(to)}`}</dd>
        </div>
      ))}
    </dl>
  );
}

/** The API sends each value as JSON. */
function shown(json: string): string {
  return json === "null" ? "(default)" : json.replace(/^"([^\\]+)"$/, "$1");
}
