import { type KeyboardEvent, type PointerEvent, useState } from "react";
import { cx } from "~/platform/util/cx";
import styles from "./TimeChart.module.css";
import { type Step, labelOf, pathsOf, roundUp, xOf, yOf } from "./timeScale";

export interface Series {
  name: string;
  /** Oldest first. */
  steps: readonly Step[];
  /** The value now, if it is known better than by the last step. */
  current?: number;
  look?: "bad" | "outline";
}

/** An event on the chart, which explains itself when it is pointed at or focused. */
export interface Marker {
  at: number;
  value: number;
  text: string;
}

/** Charts values over time. The legend shows the latest values, or those under the pointer. */
export function TimeChart(props: {
  title: string;
  from: number;
  to: number;
  series: readonly Series[];
  format(value: number): string;
  /** The scale reaches at least this value. */
  least: number;
  /** Values that get a dashed line. */
  limits?: readonly number[];
  /** Oldest first. */
  markers?: readonly Marker[];
  /** The text below the chart while no marker is chosen. */
  note?: string;
  /** For a side panel. */
  compact?: boolean;
}) {
  const { title, from, to, series, format, limits = [], markers = [] } = props;
  const [pointed, point] = useState<number>();
  const [chosen, choose] = useState<number>();
  const values = series.flatMap(({ steps }) => steps.map(({ value }) => value));
  const scale = { from, to, top: roundUp(Math.max(props.least, ...values)) };
  const marker = markers.find(({ at }) => at === chosen);

  function track({ clientX, currentTarget }: PointerEvent) {
    const { left, width } = currentTarget.getBoundingClientRect();
    point(from + ((to - from) * (clientX - left)) / width);
  }

  return (
    <figure className={cx(styles["chart"], props.compact && styles["compact"])} aria-label={title}>
      <figcaption className={styles["head"]}>
        <span className={styles["title"]}>{title}</span>
        {series.map(({ name, steps, current, look }) => {
          const shown =
            pointed === undefined
              ? (current ?? latest(steps, to)?.value)
              : stepAt(steps, pointed)?.value;
          return (
            <span key={name} className={cx(styles["legend"], look && styles[look])}>
              {name} <b>{shown === undefined ? "–" : format(shown)}</b>
            </span>
          );
        })}
      </figcaption>
      <div className={styles["plot"]}>
        <div className={styles["values"]} aria-hidden>
          <span>{format(scale.top)}</span>
          <span>{format(0)}</span>
        </div>
        <div
          className={styles["frame"]}
          onPointerMove={track}
          onPointerLeave={() => point(undefined)}
        >
          <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden>
            {[...new Set(limits)].map((limit) => (
              <path key={limit} d={`M0 ${yOf(scale, limit)}H100`} className={styles["limit"]} />
            ))}
            {series.map(({ name, steps, look }) => {
              const { line, area } = pathsOf(steps, scale);
              return (
                <g key={name} className={look && styles[look]}>
                  <path d={area} className={styles["area"]} />
                  <path d={line} className={styles["line"]} />
                </g>
              );
            })}
            {pointed === undefined ? null : (
              <path d={`M${xOf(scale, pointed)} 0V100`} className={styles["limit"]} />
            )}
          </svg>
          {markers.length === 0 ? null : (
            <div role="toolbar" aria-label={`Events in ${title}`}>
              {markers.map((each) => (
                <button
                  key={each.at}
                  type="button"
                  className={cx(styles["point"], each === marker && styles["on"])}
                  style={{ left: `${xOf(scale, each.at)}%`, top: `${yOf(scale, each.value)}%` }}
                  aria-label={each.text}
                  tabIndex={each === (marker ?? markers.at(-1)) ? 0 : -1}
                  onKeyDown={step}
                  onFocus={() => choose(each.at)}
                  onMouseEnter={() => choose(each.at)}
                  onMouseLeave={() => choose(undefined)}
                  onClick={() => choose(each.at)}
                />
              ))}
            </div>
          )}
        </div>
        <div className={styles["times"]} aria-hidden>
          <span>{labelOf(scale, from)}</span>
          <span>
            {pointed === undefined ? (
              labelOf(scale, (from + to) / 2)
            ) : (
              <b>{labelOf(scale, pointed, true)}</b>
            )}
          </span>
          <span>now</span>
        </div>
      </div>
      {props.note === undefined ? null : (
        <p className={styles["why"]}>{marker?.text ?? props.note}</p>
      )}
    </figure>
  );
}

function stepAt(steps: readonly Step[], time: number): Step | undefined {
  return steps.find(({ at, until }) => at <= time && time < until);
}

/** The last step, unless measurements have stopped. The current step may have none yet. */
function latest(steps: readonly Step[], now: number): Step | undefined {
  const last = steps.at(-1);
  return last !== undefined && now - last.until <= last.until - last.at ? last : undefined;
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
