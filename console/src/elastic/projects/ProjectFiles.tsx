import { useQuery } from "@tanstack/react-query";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { Project } from "~/platform/api/schema";
import { InfoCard } from "~/platform/kinds/KindPage";
import { useSession } from "~/platform/session/session";
import { CopyButton } from "~/platform/ui/Copy";
import { Empty } from "~/platform/ui/Empty";
import { Notice } from "~/platform/ui/Notice";
import { Skeleton } from "~/platform/ui/Skeleton";
import styles from "./Projects.module.css";

/** The Compose files of a project's current version, and the names of their variables. */
export function useDeployedFiles(project: Project | undefined, enabled = true) {
  return useQuery({
    queryKey: ["project-files", project?.id, project?.version, project?.operation],
    queryFn: ({ signal }) =>
      call(apiPath("projects/{project}/files", project?.id ?? ""), { signal }),
    enabled: project !== undefined && enabled,
    gcTime: 0,
    retry: false,
  });
}

export function ProjectFiles({ project }: { project: Project }) {
  const viewer = useSession().session.role === "viewer";
  const { data, error } = useDeployedFiles(project, !viewer);
  if (viewer) {
    return (
      <Notice tone="info">A Compose file may hold passwords, so a viewer does not see it.</Notice>
    );
  }
  if (data === undefined) {
    return error ? <Notice tone="bad">{asProblem(error).detail}</Notice> : <Skeleton rows={3} />;
  }
  if (data.files.length === 0) {
    return (
      <Empty title="No file is kept">
        The next deploy keeps its Compose files, up to 64 KiB with their variables.
      </Empty>
    );
  }
  return (
    <>
      {data.files.map(({ name, text }) => (
        <InfoCard
          key={name + text}
          title={`${name} of version ${data.version}`}
          action={<CopyButton text={text} name={`Copy ${name}`} />}
        >
          <pre className={styles["file"]}>{text}</pre>
        </InfoCard>
      ))}
      {data.variables.length > 0 ? (
        <InfoCard title="Variables">
          {data.variables.join(", ")}. Their values are never shown.
        </InfoCard>
      ) : null}
    </>
  );
}
