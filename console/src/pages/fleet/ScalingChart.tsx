import { type KeyboardEvent, useState } from "react";
import type { Elastic } from "~/api/types/cluster";
import { cx } from "~/util/cx";
import { relative } from "~/util/time";
import { useNow } from "~/util/useNow";
import styles from "./ScalingChart.module.css";
import { type Decision, stepsOf } from "./scaling";

/** Charts the instance count over time. Each change is a point that shows its reason. */
export function ScalingChart(props: { name: string; elastic: Elastic }) {
  const { minSize, maxSize, decisions } = props.elastic;
  const [chosen, choose] = useState<string>();
  const now = useNow();
  const top = Math.max(maxSize, ...decisions.flatMap(({ from, to }) => [from, to]));
  const { points, line, area, heightOf } = stepsOf(decisions, now, top);
  const shown = decisions.find(({ at }) => at === chosen) ?? decisions[0];
  if (shown === undefined) {
    return null;
  }
  return (
    <div className={styles["chart"]}>
      <div className={styles["frame"]}>
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden>
          <path d={area} className={styles["area"]} />
          {[...new Set([minSize, maxSize])].map((size) => (
            <path key={size} d={`M0 ${heightOf(size)}H100`} className={styles["limit"]} />
          ))}
          <path d={line} className={styles["line"]} />
        </svg>
        <div role="toolbar" aria-label={`Scaling history of ${props.name}`}>
          {points.map(({ decision, x, y }) => (
            <button
              key={decision.at}
              type="button"
              className={cx(styles["point"], decision === shown && styles["on"])}
              style={{ left: `${x}%`, top: `${y}%` }}
              aria-label={sentenceOf(decision, now)}
              tabIndex={decision === shown ? 0 : -1}
              onKeyDown={step}
              onFocus={() => choose(decision.at)}
              onMouseEnter={() => choose(decision.at)}
              onMouseLeave={() => choose(undefined)}
              onClick={() => choose(decision.at)}
            />
          ))}
        </div>
      </div>
      <p className={styles["why"]}>{sentenceOf(shown, now)}</p>
    </div>
  );
}

function sentenceOf({ at, from, to, why }: Decision, now: number): string {
  return `From ${from} to ${to}, ${relative(at, now)}: ${why}`;
}

/** The chart is one tab stop; the arrow keys move between points. */
function step(event: KeyboardEvent<HTMLElement>): void {
  const { previousElementSibling, nextElementSibling } = event.currentTarget;
  const next =
    event.key === "ArrowLeft"
      ? previousElementSibling
      : event.key === "ArrowRight"
        ? nextElementSibling
        : null;
  if (next instanceof HTMLElement) {
    event.preventDefault();
    next.focus();
  }
}
