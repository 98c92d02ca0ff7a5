import type { Project } from "~/platform/api/types/cluster";
import { Button } from "~/platform/ui/Button";
import { Empty } from "~/platform/ui/Empty";
import { State } from "~/platform/ui/State";
import { Head, Noted, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { exact } from "~/platform/util/time";
import { useParam } from "~/platform/util/useParam";
import { who } from "~/platform/util/words";
import { useProjectReason } from "./project";
import { RollBackProject } from "./RollBackProject";

type Version = Project["versions"][number];

/** Lists a project's kept versions, and offers to deploy one of them again. */
export function ProjectVersions({ project }: { project: Project }) {
  const [chosen, choose] = useParam("rollback", { replace: true });
  const reason = useProjectReason(project);
  const target = project.versions.find(({ number }) => String(number) === chosen);
  if (project.versions.length === 0) {
    return <Empty title="No version yet">Each deploy of the project makes a version.</Empty>;
  }
  return (
    <>
      <TableFrame label={`Versions of ${project.name}`}>
        <Head
          columns={["Version", "State", "Created", "Changes", { name: "Actions", hidden: true }]}
        />
        <tbody>
          {project.versions.map((version) => (
            <tr key={version.number}>
              <td data-label="Version">{version.number}</td>
              <td data-label="State">
                <Phase version={version} current={project.version} />
              </td>
              <td data-label="Created">
                <Noted note={`By ${who(version.actor)}`}>{exact(version.createdAt)}</Noted>
              </td>
              <td data-label="Changes" className={t["grow"]}>
                <Noted
                  note={
                    version.why || (version.rollbackTo && `Repeats version ${version.rollbackTo}`)
                  }
                >
                  {version.changes.join(", ") || "None"}
                </Noted>
              </td>
              <td>
                <Button
                  reason={reason ?? whyNoRollback(project, version)}
                  onClick={() => choose(String(version.number))}
                >
                  Roll back…
                </Button>
              </td>
            </tr>
          ))}
        </tbody>
      </TableFrame>
      {target ? (
        <RollBackProject project={project} version={target.number} onClose={() => choose(null)} />
      ) : null}
    </>
  );
}

function Phase({ version, current }: { version: Version; current: number }) {
  if (version.phase !== "Deployed") {
    return <State state={version.phase} />;
  }
  return version.number === current ? (
    <State state="Active" label="Current" />
  ) : (
    <State state="Replaced" />
  );
}

/** After a failed deploy, the current version is the one to return to. */
function whyNoRollback(project: Project, { number, phase }: Version): string | undefined {
  if (phase !== "Deployed") {
    return "This version was never deployed completely.";
  }
  return number === project.version && project.state === "Active"
    ? "The project runs this version."
    : undefined;
}
