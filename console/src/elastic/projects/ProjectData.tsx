import { Archive } from "lucide-react";
import styles from "~/elastic/clusters/Elastic.module.css";
import { SELF } from "~/platform/api/paths";
import type { Project } from "~/platform/api/types/cluster";
import { FactCard } from "~/platform/kinds/KindPage";
import { Advice } from "~/platform/navigation/Advice";
import { useDialog } from "~/platform/navigation/useDialog";
import { Button } from "~/platform/ui/Button";
import { Fact } from "~/platform/ui/Facts";
import { Head, RowLink, TableFrame, tableStyles as t } from "~/platform/ui/Table";
import { sizeOf, usageOf } from "~/guests/volumes/VolumeFacts";
import { exact } from "~/platform/util/time";
import { useProjectReason } from "./project";

/** Shows where a project's data is, and how it is protected. */
export function ProjectData({ project }: { project: Project }) {
  const { show } = useDialog();
  const reason = useProjectReason(project);
  return (
    <>
      <FactCard
        title="Data protection"
        action={
          <Button
            icon={<Archive size={15} />}
            reason={reason}
            onClick={() => show("backup-project", project.id)}
          >
            Back up now
          </Button>
        }
      >
        <Fact name="Last backup">{project.backedUpAt ? exact(project.backedUpAt) : "Never"}</Fact>
        {project.services
          .filter(({ protection }) => protection !== "")
          .map(({ id, name, protection }) => (
            <Fact key={id} name={`If the worker of ${name} is lost`}>
              <Advice text={protection} />
            </Fact>
          ))}
      </FactCard>
      {project.volumes.length > 0 ? <Volumes project={project} /> : null}
    </>
  );
}

function Volumes({ project }: { project: Project }) {
  return (
    <>
      <h2 className={styles["heading"]}>Volumes</h2>
      <TableFrame label={`Volumes of ${project.name}`}>
        <Head columns={["Name", "Size", "Used", "Mounted by", "Worker", "Replica"]} />
        <tbody>
          {project.volumes.map((volume) => (
            <tr key={volume.key}>
              <td>
                <RowLink to={`${SELF}/volumes/${volume.id}`}>{volume.name}</RowLink>
              </td>
              <td data-label="Size">{sizeOf(volume)}</td>
              <td data-label="Used">{usageOf(volume)}</td>
              <td data-label="Mounted by" className={t["wraps"]}>
                {volume.services.join(", ") || "No service"}
              </td>
              <td data-label="Worker">{volume.nodeName || "Not placed yet"}</td>
              <td data-label="Replica">{volume.replicaNodeName || "None"}</td>
            </tr>
          ))}
        </tbody>
      </TableFrame>
    </>
  );
}
