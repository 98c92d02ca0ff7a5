import { LogView } from "~/guests/logs/LogView";
import { apiPath, urlOf } from "~/platform/api/paths";
import { Conditions, isAmong } from "~/platform/kinds/Conditions";
import { Rocket } from "lucide-react";
import { useState } from "react";
import { Navigate, useParams } from "react-router";
import styles from "~/elastic/clusters/Elastic.module.css";
import { PROJECTS_PAGE } from "~/platform/api/paths";
import type { Project } from "~/platform/api/types/cluster";
import { Missing } from "~/platform/kinds/KindPage";
import { useItems } from "~/platform/live/hooks";
import { Advice } from "~/platform/navigation/Advice";
import { useDialog } from "~/platform/navigation/useDialog";
import { Button } from "~/platform/ui/Button";
import { Notice } from "~/platform/ui/Notice";
import { Page } from "~/platform/ui/Page";
import { Segments } from "~/platform/ui/Segments";
import { State } from "~/platform/ui/State";
import { useParam } from "~/platform/util/useParam";
import { useProjectReason, versionOf } from "./project";
import { ProjectData } from "./ProjectData";
import { ProjectFiles } from "./ProjectFiles";
import { ProjectMenu } from "./ProjectMenu";
import { ProjectProgress } from "./ProjectProgress";
import { ProjectServices } from "./ProjectServices";
import { ProjectVersions } from "./ProjectVersions";

const TABS = [
  { value: "", label: "Overview", Content: Overview },
  { value: "logs", label: "Logs", Content: Logs },
  { value: "file", label: "File", Content: ProjectFiles },
  { value: "versions", label: "Versions", Content: ProjectVersions },
] as const;

const TONES = {
  Active: "info",
  Updating: "info",
  Stopped: "info",
  Degraded: "warn",
  Failed: "bad",
} as const;

/** One project. Once it is deleted, the page leads back to the list. */
export default function ProjectPage() {
  const { id } = useParams();
  const { items, synced } = useItems("projects");
  const project = items.find((each) => each.id === id || each.name === id);
  const [found, setFound] = useState<string>();
  if (project !== undefined && found !== id) {
    setFound(id);
  }
  if (project !== undefined) {
    return <Details key={project.id} project={project} />;
  }
  return synced && found === id ? (
    <Navigate to={PROJECTS_PAGE} replace />
  ) : (
    <Missing what="Project" list={PROJECTS_PAGE} synced={synced} />
  );
}

function Details({ project }: { project: Project }) {
  const { name, state, why, source } = project;
  const { show } = useDialog();
  const reason = useProjectReason(project);
  const [chosen, choose] = useParam("tab");
  const tab = TABS.find(({ value }) => value === chosen) ?? TABS[0];
  return (
    <Page
      title={name}
      text={
        <span className={styles["summary"]}>
          <State state={state} pill />
          <span className={styles["long"]}>
            {versionOf(project)}
            {source && ` · From ${source}`}
          </span>
        </span>
      }
      actions={
        <>
          <Button
            icon={<Rocket size={15} />}
            reason={reason}
            onClick={() => show("deploy-project", name)}
          >
            Deploy…
          </Button>
          <ProjectMenu project={project} />
        </>
      }
    >
      <Conditions of={project} />
      {why && !isAmong(why, project) ? (
        <Notice tone={TONES[state]}>
          <Advice text={why} />
        </Notice>
      ) : null}
      <UndoneDeploy project={project} />
      <ProjectProgress operation={project.operation} />
      <div>
        <Segments label="Section" value={tab.value} choices={TABS} onChange={choose} />
      </div>
      <tab.Content project={project} />
    </Page>
  );
}

/** A project is healthy again after an automatic rollback, so its state hides the failure. */
function UndoneDeploy({ project }: { project: Project }) {
  const [last] = project.versions;
  return last?.phase === "RolledBack" && project.state !== "Updating" ? (
    <Notice tone="warn" title={`Version ${last.number} was rolled back.`}>
      <Advice text={last.why} />
    </Notice>
  ) : null;
}

function Overview({ project }: { project: Project }) {
  return (
    <>
      <ProjectServices project={project} />
      <ProjectData project={project} />
    </>
  );
}

function Logs({ project }: { project: Project }) {
  return <LogView url={urlOf(apiPath("projects/{project}/logs", project.id), {})} named />;
}
