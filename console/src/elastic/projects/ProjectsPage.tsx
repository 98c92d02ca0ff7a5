import { ArchiveRestore, Layers, Rocket } from "lucide-react";
import { PROJECTS_PAGE } from "~/platform/api/paths";
import type { Project } from "~/platform/api/types/cluster";
import { useItems } from "~/platform/live/hooks";
import { useDialog } from "~/platform/navigation/useDialog";
import { hasEnded } from "~/platform/operations/words";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { Button } from "~/platform/ui/Button";
import { Empty } from "~/platform/ui/Empty";
import { Page } from "~/platform/ui/Page";
import { Skeleton } from "~/platform/ui/Skeleton";
import { State } from "~/platform/ui/State";
import { Head, Noted, RowLink, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { exact } from "~/platform/util/time";
import { versionOf } from "./project";
import { ProjectMenu } from "./ProjectMenu";
import { ProjectProgress } from "./ProjectProgress";

/** Lists the projects, and the operations that are about to create one. */
export default function ProjectsPage() {
  const { items, synced } = useItems("projects");
  const creating = useItems("operations").items.filter(
    (operation) =>
      operation.type.startsWith("project-") &&
      !hasEnded(operation) &&
      !items.some(({ name }) => name === operation.subject),
  );
  const { show } = useDialog();
  const reason = useWriteReason("guests");
  const deploy = (
    <Button
      look="primary"
      icon={<Rocket size={15} />}
      reason={reason}
      onClick={() => show("deploy-project")}
    >
      Deploy a Compose file
    </Button>
  );
  return (
    <Page
      title="Projects"
      text="Applications whose services, jobs and volumes are deployed as one version."
      actions={
        <>
          <Button
            icon={<ArchiveRestore size={15} />}
            reason={reason}
            onClick={() => show("restore-project")}
          >
            Restore…
          </Button>
          {deploy}
        </>
      }
    >
      {synced ? (
        creating.map(({ id }) => <ProjectProgress key={id} operation={id} />)
      ) : (
        <Skeleton rows={3} />
      )}
      {synced && items.length + creating.length === 0 ? (
        <Empty title="No project yet" icon={<Layers size={18} />} action={deploy}>
          Paste a Compose file here, or run <code>covey project deploy</code> in its directory.
        </Empty>
      ) : null}
      {items.length > 0 ? (
        <TableFrame label="Projects">
          <Head
            columns={[
              "Name",
              "State",
              "Services",
              "Last backup",
              { name: "Actions", hidden: true },
            ]}
          />
          <tbody>
            {items.map((project) => (
              <Row key={project.id} project={project} />
            ))}
          </tbody>
        </TableFrame>
      ) : null}
    </Page>
  );
}

function Row({ project }: { project: Project }) {
  return (
    <tr>
      <td>
        <Noted note={versionOf(project)}>
          <RowLink to={`${PROJECTS_PAGE}/${project.id}`}>{project.name}</RowLink>
        </Noted>
      </td>
      <td data-label="State" className={t["wraps"]}>
        <Noted note={project.why}>
          <State state={project.state} />
        </Noted>
      </td>
      <td data-label="Services" className={t["wraps"]}>
        {project.services.map(({ name }) => name).join(", ")}
      </td>
      <td data-label="Last backup">{project.backedUpAt ? exact(project.backedUpAt) : "Never"}</td>
      <td className={t["actions"]}>
        <ProjectMenu project={project} />
      </td>
    </tr>
  );
}
