import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { Elastic, ElasticMetrics } from "~/platform/api/types/cluster";
import { Card } from "~/platform/ui/Card";
import { PERIODS, refreshMillis, stepsOf } from "~/platform/ui/chartPeriods";
import { Notice } from "~/platform/ui/Notice";
import { Segments } from "~/platform/ui/Segments";
import { Skeleton } from "~/platform/ui/Skeleton";
import { TimeChart } from "~/platform/ui/TimeChart";
import { percent } from "~/platform/util/bytes";
import { relative } from "~/platform/util/time";
import { useParam } from "~/platform/util/useParam";
import styles from "./Elastic.module.css";
import type { ElasticCluster } from "./elastic";

const NEW_MILLIS = 30 * 60_000;

const compact = new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 3 });

/** Charts an elastic cluster's size, load, requests and errors. */
export function ElasticCharts({ cluster }: { cluster: ElasticCluster }) {
  const [chosen, choose] = useParam("period", { replace: true });
  // A new cluster would fill only the edge of an hour.
  const [usual] = useState(() =>
    Date.now() - Date.parse(cluster.createdAt) < NEW_MILLIS ? PERIODS[0] : PERIODS[1],
  );
  const { value, seconds } = PERIODS.find((each) => each.value === chosen) ?? usual;
  const { data, error } = useQuery({
    queryKey: ["elastic-metrics", cluster.id, seconds],
    queryFn: ({ signal }) =>
      call(apiPath("/v1/clusters/{name}/{id}/history", "linked", cluster.id), {
        query: { seconds },
        signal,
      }),
    staleTime: 0,
    refetchInterval: refreshMillis(seconds),
    placeholderData: keepPreviousData,
  });
  return (
    <>
      <div className={styles["bar"]}>
        <h2 className={styles["heading"]}>Metrics</h2>
        <Segments label="Period" value={value} choices={PERIODS} onChange={choose} />
      </div>
      {error ? (
        <Notice tone="warn" title="The charts are not up to date.">
          {asProblem(error).detail}
        </Notice>
      ) : null}
      {data ? <Charts elastic={cluster.elastic} metrics={data} /> : null}
      {data || error ? null : <Skeleton rows={1} height={250} />}
    </>
  );
}

function Charts({ elastic, metrics }: { elastic: Elastic; metrics: ElasticMetrics }) {
  const period = { from: Date.parse(metrics.from), to: Date.parse(metrics.to) };
  const steps = (name: Exclude<keyof ElasticMetrics["points"][number], "at">) =>
    stepsOf(metrics, (point) => point[name]);
  const markers = elastic.decisions
    .toReversed()
    .filter(({ at }) => Date.parse(at) >= period.from)
    .map(({ at, from, to, why }) => ({
      at: Date.parse(at),
      value: to,
      text: `From ${from} to ${to}, ${relative(at, Math.max(period.to, Date.parse(at)))}: ${why}`,
    }));
  const { scaleInThreshold: low, scaleOutThreshold: high } = elastic;
  const http = elastic.protocol === "http";
  const traffic = { ...period, least: 1, format: compact.format };
  return (
    <div className={styles["charts"]}>
      <Card>
        <TimeChart
          {...period}
          title="Size"
          series={[
            { name: "Desired", steps: steps("desired"), current: elastic.size, look: "outline" },
            { name: "Healthy", steps: steps("healthy"), current: elastic.healthy },
          ]}
          format={compact.format}
          least={Math.max(elastic.maxSize, ...markers.map(({ value }) => value))}
          limits={[elastic.minSize, elastic.maxSize]}
          markers={markers}
          note={markers.at(-1)?.text ?? "No scaling decision in this period."}
        />
      </Card>
      <Card>
        <TimeChart
          {...period}
          title="Load"
          series={[{ name: "Average", steps: steps("load") }]}
          format={(share) => `${Math.round(share * 100)} %`}
          least={1}
          limits={[low, high]}
          note={`${capacityOf(elastic)} ${
            elastic.fixedSize === 0
              ? `Scales out above ${percent(high)} and in below ${percent(low)}.`
              : "The size is fixed."
          }`}
        />
      </Card>
      <Card>
        <TimeChart
          {...traffic}
          title={http ? "Requests" : "New connections"}
          series={[{ name: "Per second", steps: steps("requestsPerSecond") }]}
          note={whyNoTraffic(elastic) ?? "Over all load balancers."}
        />
      </Card>
      <Card>
        <TimeChart
          {...traffic}
          title="Errors"
          series={[{ name: "Per second", steps: steps("errorsPerSecond"), look: "bad" }]}
          note={
            whyNoTraffic(elastic) ??
            `${http ? "Answers with status 5xx" : "Failed connections"}${errorShare(metrics)}.`
          }
        />
      </Card>
    </div>
  );
}

function capacityOf({ scaleBy }: Elastic): string {
  const [metric, amount] = scaleBy.split(":");
  return amount === undefined
    ? "100 % is an instance's full CPU."
    : `100 % is ${amount} ${metric === "requests" ? "requests per second" : metric} per instance.`;
}

function whyNoTraffic({ cloud, vpnRoute }: Elastic): string | undefined {
  if (vpnRoute !== "") {
    return "A VPN cluster has no load balancer that could count them.";
  }
  return cloud === "" ? undefined : "Octavia does not count requests or their status codes.";
}

function errorShare({ points }: ElasticMetrics): string {
  const requests = points.reduce((sum, point) => sum + (point.requestsPerSecond ?? 0), 0);
  const errors = points.reduce((sum, point) => sum + (point.errorsPerSecond ?? 0), 0);
  const share = Number(Math.min(100, (100 * errors) / requests).toPrecision(2));
  return requests === 0 ? "" : `: ${share} % of all in this period`;
}
