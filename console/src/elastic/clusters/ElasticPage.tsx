import { LogView } from "~/guests/logs/LogView";
import { Conditions, isAmong } from "~/platform/kinds/Conditions";
import { apiPath, urlOf } from "~/platform/api/paths";
import { Empty } from "~/platform/ui/Empty";
import { RefreshCw, Scaling } from "lucide-react";
import { useState } from "react";
import { Link, Navigate, useParams } from "react-router";
import { PROJECTS_PAGE } from "~/platform/api/paths";
import { Advice } from "~/platform/navigation/Advice";
import { useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { Missing } from "~/platform/kinds/KindPage";
import { useItems } from "~/platform/live/hooks";
import { Button } from "~/platform/ui/Button";
import { Notice } from "~/platform/ui/Notice";
import { Page } from "~/platform/ui/Page";
import { Segments } from "~/platform/ui/Segments";
import { State } from "~/platform/ui/State";
import { useParam } from "~/platform/util/useParam";
import { DomainList } from "~/elastic/domains/DomainList";
import {
  type ElasticCluster,
  hasOutdated,
  isElastic,
  placeOf,
  whyNoDomains,
  whyNoNewVersion,
} from "./elastic";
import { sentence } from "~/platform/util/words";
import styles from "./Elastic.module.css";
import { ElasticAccess } from "./ElasticAccess";
import { ElasticCharts } from "./ElasticCharts";
import { ElasticInstances } from "./ElasticInstances";
import { ElasticMenu } from "./ElasticMenu";
import { RolloutList, RolloutProgress } from "./Rollouts";
import { RunList } from "./Runs";
import { ScalingDecisions } from "./ScalingDecisions";
import { VersionList } from "./Versions";
import { useWorkloadList } from "./workloadLists";

const TABS = [
  { value: "", label: "Overview", Content: Overview },
  { value: "domains", label: "Domains", Content: Domains },
  { value: "logs", label: "Logs", Content: Logs },
  { value: "runs", label: "Runs", Content: RunList },
  { value: "versions", label: "Versions", Content: VersionList },
  { value: "rollouts", label: "Roll-outs", Content: RolloutList },
] as const;

/** One service, job or elastic cluster. Once it is deleted, the page leads back to the list. */
export default function ElasticPage() {
  const { id } = useParams();
  const list = useWorkloadList();
  const { items, synced } = useItems("clusters");
  const cluster = items.filter(isElastic).find((each) => each.id === id || each.name === id);
  const [found, setFound] = useState<string>();
  if (cluster !== undefined && found !== id) {
    setFound(id);
  }
  if (cluster !== undefined) {
    return <Details key={cluster.id} cluster={cluster} />;
  }
  return synced && found === id ? (
    <Navigate to={list.to} replace />
  ) : (
    <Missing what={sentence(list.noun)} list={list.to} synced={synced} />
  );
}

function Details({ cluster }: { cluster: ElasticCluster }) {
  const { id, name, status, elastic } = cluster;
  const { show } = useDialog();
  const reason = useWriteReason("guests");
  const [chosen, choose] = useParam("tab");
  // A job's overview has its runs.
  const tabs = TABS.filter(({ value }) => !elastic.job || !["domains", "runs"].includes(value));
  const tab = tabs.find(({ value }) => value === chosen) ?? TABS[0];
  return (
    <Page
      title={name}
      text={
        <span className={styles["summary"]}>
          <State state={status.state} pill />
          {elastic.job ? "Job" : `${elastic.healthy} healthy, ${elastic.size} desired`} ·{" "}
          {placeOf(elastic)}
        </span>
      }
      actions={
        <>
          <Button
            icon={<Scaling size={15} />}
            reason={
              elastic.job || elastic.stateful ? "Jobs and stateful services do not scale." : reason
            }
            onClick={() => show("size-elastic", id)}
          >
            Scale
          </Button>
          <Button
            icon={<RefreshCw size={15} />}
            reason={reason ?? whyNoNewVersion(elastic)}
            onClick={() => show("rollout-cluster", id)}
          >
            Update
          </Button>
          <ElasticMenu cluster={cluster} />
        </>
      }
    >
      {elastic.project === "" ? null : (
        <Notice tone="info">
          This {elastic.application} belongs to project{" "}
          <Link className="underlined" to={`${PROJECTS_PAGE}/${elastic.project}`}>
            {elastic.project}
          </Link>
          . The project's next deploy replaces the settings that you change here.
        </Notice>
      )}
      <Conditions of={cluster} />
      {status.why &&
      !isAmong(status.why, cluster) &&
      !(status.state === "Active" && hasOutdated(elastic)) ? (
        <Notice tone={status.state === "Degraded" ? "warn" : "info"}>
          <Advice text={status.why} />
        </Notice>
      ) : null}
      {(status.warnings ?? []).map((warning) => (
        <Notice key={warning} tone="warn">
          <Advice text={warning} />
        </Notice>
      ))}
      <RolloutProgress cluster={cluster} />
      <div>
        <Segments label="Section" value={tab.value} choices={tabs} onChange={choose} />
      </div>
      <tab.Content cluster={cluster} />
    </Page>
  );
}

function Logs({ cluster: { id, name, elastic } }: { cluster: ElasticCluster }) {
  return elastic.cloud === "" ? (
    <LogView url={urlOf(apiPath("/v1/clusters/{name}/{id}/logs", name, id), {})} named />
  ) : (
    <Empty title="No logs of cloud servers">
      Covey reads the logs of instances on its workers only.
    </Empty>
  );
}

function Domains({ cluster }: { cluster: ElasticCluster }) {
  const refusal = whyNoDomains(cluster.elastic);
  return <DomainList owner={cluster} dialog="domains-elastic" refusal={refusal} />;
}

function Overview({ cluster }: { cluster: ElasticCluster }) {
  if (cluster.elastic.job) {
    return (
      <>
        <RunList cluster={cluster} />
        <ElasticAccess cluster={cluster} />
      </>
    );
  }
  return (
    <>
      <ElasticCharts cluster={cluster} />
      <h2 className={styles["heading"]}>Instances</h2>
      <ElasticInstances name={cluster.name} elastic={cluster.elastic} />
      <div className={styles["cards"]}>
        <ElasticAccess cluster={cluster} />
        <ScalingDecisions elastic={cluster.elastic} />
      </div>
    </>
  );
}
