import { useQuery } from "@tanstack/react-query";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { NodeHistory as History } from "~/platform/api/types/cluster";
import { refreshMillis, stepsOf } from "~/platform/ui/chartPeriods";
import { Notice } from "~/platform/ui/Notice";
import { Skeleton } from "~/platform/ui/Skeleton";
import { TimeChart } from "~/platform/ui/TimeChart";
import { binary, percent, rate } from "~/platform/util/bytes";
import styles from "~/platform/ui/panel.module.css";

interface Measurement {
  title: string;
  field: Exclude<keyof History["points"][number], "at">;
  format(value: number): string;
  least: number;
  /** Values are charted in this unit, so that the scale ends at a round number. */
  unit?: number;
}

const GIB = 2 ** 30;
const SIZE = { unit: GIB, least: 0.5, format: (gib: number) => binary(gib * GIB) };

const MEASUREMENTS: readonly Measurement[] = [
  { title: "Traffic", field: "bytesPerSecond", format: rate, least: 1000 },
  { title: "CPU", field: "cpu", format: percent, least: 1 },
  { title: "Users online", field: "online", format: (n) => `${Math.round(n)}`, least: 2 },
  { title: "Memory", field: "memoryUsedBytes", ...SIZE },
  { title: "Disk", field: "diskUsedBytes", ...SIZE },
];

/** Charts what the masters remember of a node, also while it is lost. */
export function NodeHistory(props: { node: string; worker: boolean; seconds: number }) {
  const { node, worker, seconds } = props;
  const { data, error } = useQuery({
    queryKey: ["node-history", node, seconds],
    queryFn: ({ signal }) =>
      call(apiPath("nodes/{node}/history", node), { query: { seconds }, signal }),
    staleTime: 0,
    refetchInterval: refreshMillis(seconds),
  });
  return (
    <div className={styles["history"]}>
      {error ? (
        <Notice tone="warn" title="The charts are not up to date.">
          {asProblem(error).detail}
        </Notice>
      ) : null}
      {data
        ? MEASUREMENTS.filter(({ field }) => worker || field !== "online").map(
            ({ field, unit = 1, ...chart }) => (
              <TimeChart
                key={field}
                {...chart}
                compact
                from={Date.parse(data.from)}
                to={Date.parse(data.to)}
                series={[{ name: "Average", steps: stepsOf(data, (point) => point[field] / unit) }]}
              />
            ),
          )
        : null}
      {data || error ? null : <Skeleton rows={1} height={250} />}
    </div>
  );
}
