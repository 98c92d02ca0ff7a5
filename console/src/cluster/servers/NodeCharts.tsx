import type { ReactNode } from "react";
import { SAMPLES } from "~/platform/live/history";
import { useHistory } from "~/platform/live/hooks";
import { PERIODS } from "~/platform/ui/chartPeriods";
import { Segments } from "~/platform/ui/Segments";
import { Sparkline } from "~/platform/ui/Sparkline";
import { binary, percent, rate } from "~/platform/util/bytes";
import { cx } from "~/platform/util/cx";
import { useParam } from "~/platform/util/useParam";
import { NodeHistory } from "./NodeHistory";
import styles from "~/platform/ui/panel.module.css";

const CHOICES = [{ value: "live", label: "Live", seconds: 0 }, ...PERIODS.slice(1)] as const;

/** Charts a node's metrics: live, or over a period of up to a week. */
export function NodeCharts(props: { node: string; worker: boolean }) {
  const [chosen, choose] = useParam("period", { replace: true });
  const { value, seconds } = CHOICES.find((each) => each.value === chosen) ?? CHOICES[0];
  return (
    <>
      <div className={styles["periods"]}>
        <Segments label="Period" value={value} choices={CHOICES} onChange={choose} />
      </div>
      {seconds === 0 ? <LiveCharts {...props} /> : <NodeHistory {...props} seconds={seconds} />}
    </>
  );
}

/** The last 90 seconds. */
function LiveCharts(props: { node: string; worker: boolean }) {
  const history = useHistory(props.node);
  if (history === undefined) {
    return <p className={styles["sub"]}>This server reports no metrics now.</p>;
  }
  const { latest } = history;
  const traffic = latest.rxBytesPerSecond + latest.txBytesPerSecond;
  return (
    <div className={styles["charts"]}>
      <Chart name="Traffic" value={rate(traffic)} values={history.traffic} wide />
      <Chart name="CPU" value={percent(latest.cpu)} values={history.cpu} top={1} />
      {props.worker ? (
        <Chart
          name="Users online"
          value={latest.online.toLocaleString("en")}
          values={history.online}
        />
      ) : null}
      <Figure name="Memory">
        {binary(latest.memoryUsedBytes)} of {binary(latest.memoryTotalBytes)}
      </Figure>
      <Figure name="Disk">
        {binary(latest.diskUsedBytes)} of {binary(latest.diskTotalBytes)}
      </Figure>
    </div>
  );
}

function Chart(props: {
  name: string;
  value: string;
  values: readonly number[];
  top?: number;
  wide?: boolean;
}) {
  const { name, value, values, wide, ...scale } = props;
  return (
    <figure className={cx(styles["chart"], wide && styles["wide"])}>
      <figcaption className={styles["chartName"]}>{name}</figcaption>
      <div className={styles["chartValue"]}>{value}</div>
      <div className={styles["chartLine"]}>
        <Sparkline
          values={values}
          slots={SAMPLES}
          width={wide ? 290 : 130}
          height={34}
          {...scale}
        />
      </div>
    </figure>
  );
}

function Figure(props: { name: string; children: ReactNode }) {
  return (
    <div className={styles["chart"]}>
      <div className={styles["chartName"]}>{props.name}</div>
      <div className={styles["chartValue"]}>{props.children}</div>
    </div>
  );
}
