import { type Dispatch, type SetStateAction, useEffect, useState } from "react";
import { apiPath, urlOf } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import { byName, useItem, useLive } from "~/platform/live/hooks";
import { listen } from "~/guests/instances/logText";
import { LogLines } from "~/cluster/operations/LogLines";
import { Empty } from "~/platform/ui/Empty";
import { Notice } from "~/platform/ui/Notice";
import { SearchField } from "~/platform/ui/SearchField";
import { Select } from "~/platform/ui/Select";
import { useParam } from "~/platform/util/useParam";
import styles from "./Elastic.module.css";
import type { ElasticCluster, Member } from "./elastic";
import { type LogLine, append } from "./mergedLog";

/** Each log is one stream. Without HTTP/2, a browser has six connections for the whole console. */
function mostStreams(): number {
  const [page] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  return /^h[23]/.test(page?.nextHopProtocol ?? "") ? 20 : 3;
}

/** An instance or a load balancer, and the URL of its log. */
type Source = Pick<Member, "id" | "name" | "leaving"> & { state: string; url: string };

/** `prefix` tells the load balancers of several services apart. */
export function sourcesOf({ elastic }: ElasticCluster, prefix = ""): Source[] {
  const instances = elastic.instances.toSorted(byName).map((member) => ({
    ...member,
    url: urlOf(apiPath("instances/{instance}/log", member.id), { follow: true }),
  }));
  const balancers = elastic.balancers
    .filter(({ serves }) => elastic.accessLog && serves)
    .map(({ id, nodeName }) => ({
      id,
      name: `${prefix}access@${nodeName}`,
      state: "Running",
      leaving: false,
      url: urlOf(apiPath("loadbalancers/{loadBalancer}/log", id), { follow: true }),
    }));
  return [...balancers, ...instances];
}

/** Follows the logs of an elastic cluster's instances, also of those that start later. */
export function ClusterLog({ cluster }: { cluster: ElasticCluster }) {
  return cluster.elastic.cloud === "" ? (
    <MergedLogs sources={sourcesOf(cluster)} command="covey cluster logs -f" />
  ) : (
    <Empty title="No logs of cloud servers">
      Covey reads the logs of instances on its workers only.
    </Empty>
  );
}

/** Shows several logs as one. `command` follows all of them if a browser cannot. */
export function MergedLogs(props: { sources: readonly Source[]; command: string }) {
  const instances = props.sources;
  const [chosen, choose] = useParam("instance", { replace: true });
  const [search, setSearch] = useParam("q", { replace: true });
  const [lines, setLines] = useState<readonly LogLine[]>([]);
  const only = instances.find(({ name }) => name === chosen)?.name ?? "";
  const wanted = instances.filter(
    ({ name, state }) => state !== "Pending" && (only === "" || name === only),
  );
  const followed = wanted.slice(-mostStreams());
  const width = Math.max(0, ...lines.map(({ instance }) => instance.length));
  const shown = lines
    .filter(({ instance }) => only === "" || instance === only)
    .map(({ instance, text }) => `${instance.padEnd(width)} | ${text}`)
    .filter((line) => line.toLowerCase().includes(search?.toLowerCase() ?? ""));
  return (
    <>
      <div className={styles["filters"]}>
        <Select
          name="Instance"
          value={only}
          choices={[
            { value: "", label: "All instances" },
            ...instances.map(({ name }) => ({ value: name, label: name })),
          ]}
          onChange={choose}
        />
        <SearchField label="Search the logs" value={search ?? ""} onChange={setSearch} />
      </div>
      {followed.length < wanted.length ? (
        <Notice tone="info">
          This page follows {followed.length} of {wanted.length} logs. Choose another one above, or
          run <code>{props.command}</code> for all.
        </Notice>
      ) : null}
      {followed.map((member) => (
        <Follower key={member.id} member={member} setLines={setLines} />
      ))}
      <LogLines lines={shown} tall />
      {shown.length === 0 ? <p>{search ? "No line matches." : "Nothing is logged yet."}</p> : null}
    </>
  );
}

/** Reads one log, and again after a restart of the instance or a reconnection of the console. */
function Follower(props: {
  member: Source;
  setLines: Dispatch<SetStateAction<readonly LogLine[]>>;
}) {
  const { member, setLines } = props;
  const { id, name, state, leaving, url } = member;
  const run = `${state} ${useItem("instances", id)?.status.lastExit?.at} ${useLive().opened}`;
  const [failure, setFailure] = useState({ run, why: "" });

  useEffect(() => {
    const abort = new AbortController();
    let first = true;
    listen(url, abort.signal, ({ added, end }) => {
      // The stream starts with the latest lines, which replace those of an earlier stream.
      const replaces = first && added !== "";
      first &&= !replaces;
      setLines((lines) =>
        append(replaces ? lines.filter((line) => line.instance !== name) : lines, name, added),
      );
      setFailure({ run, why: end ?? "" });
    }).catch(
      (refusal: unknown) =>
        abort.signal.aborted || setFailure({ run, why: asProblem(refusal).detail }),
    );
    return () => abort.abort();
  }, [url, name, run, setLines]);

  return failure.run !== run || failure.why === "" || leaving ? null : (
    <Notice tone="warn" title={`${name}:`}>
      {failure.why}
    </Notice>
  );
}
