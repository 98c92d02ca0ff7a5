import { useState } from "react";
import type { Traffic, TrafficSum } from "~/platform/api/types/vpn";
import { bytes } from "~/platform/util/bytes";
import styles from "./TrafficBars.module.css";

/** One bar for each day. The caption shows the total, or the day under the pointer. */
export function TrafficBars(props: { traffic: Traffic }) {
  const { days, total, timeZone } = props.traffic;
  const [pointed, point] = useState<TrafficSum>();
  const peak = Math.max(...days.map((day) => day.usedBytes));
  return (
    <figure className={styles["chart"]} aria-label="Used by day">
      <figcaption className={styles["line"]}>
        <span>
          <b>{bytes((pointed ?? total).usedBytes)}</b>{" "}
          {pointed ? `on ${pointed.name}` : `in ${days.length} days`}
        </span>
        <span>Peak {bytes(peak)}</span>
      </figcaption>
      <div className={styles["bars"]} aria-hidden onPointerLeave={() => point(undefined)}>
        {days.map((day) => (
          <div key={day.name} onPointerEnter={() => point(day)}>
            <span style={{ height: `${Math.ceil((100 * day.usedBytes) / (peak || 1))}%` }} />
          </div>
        ))}
      </div>
      <div className={styles["line"]}>
        <span>{days[0]?.name}</span>
        <span>Today ({timeZone})</span>
      </div>
    </figure>
  );
}
