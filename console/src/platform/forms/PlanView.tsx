import { CircleMinus } from "lucide-react";
import type { Plan } from "~/platform/api/types/shared";
import { Advice } from "~/platform/navigation/Advice";
import { Notice } from "~/platform/ui/Notice";
import styles from "./PlanView.module.css";
import { mayForce } from "./plan";

/** Shows a removal's dry run: the resources it removes and its other effects. */
export function PlanView(props: { plan: Plan }) {
  const { removes, effects, refusal } = props.plan;
  if (refusal !== undefined && !mayForce(props.plan)) {
    return (
      <Notice tone="bad">
        <Advice text={refusal.detail} />
      </Notice>
    );
  }
  return (
    <>
      <div hidden={removes.length === 0}>
        <h3 className={styles["title"]}>What will be removed</h3>
        <ul className={styles["goes"]}>
          {removes.map((line) => (
            <li key={`${line.kind}/${line.id}`}>
              <CircleMinus size={14} aria-hidden />
              <span className={styles["name"]}>{line.name}</span>
              <span className={styles["kind"]}>{line.kind}</span>
            </li>
          ))}
        </ul>
      </div>
      {effects.map((effect) => (
        <Notice key={effect} tone="warn">
          <Advice text={effect} />
        </Notice>
      ))}
      {refusal === undefined ? null : (
        <Notice tone="bad">
          <Advice text={refusal.detail} />
        </Notice>
      )}
    </>
  );
}
