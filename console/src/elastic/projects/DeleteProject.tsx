import { useState } from "react";
import { apiPath } from "~/platform/api/paths";
import type { Project } from "~/platform/api/types/cluster";
import { RemoveDialog, deleting } from "~/platform/forms/RemoveDialog";
import type { Closes } from "~/platform/kinds/kind";
import { Switch } from "~/platform/ui/Switch";

/** Deletes a project. Its volumes stay unless the user asks. */
export default function DeleteProject({ item, onClose }: Closes & { item: Project }) {
  const [volumes, setVolumes] = useState(false);
  return (
    <RemoveDialog
      {...deleting("project", item)}
      kind="projects"
      item={item}
      path={apiPath("projects/{project}", item.name)}
      query={volumes ? { volumes } : {}}
      trashed="project"
      holdsData
      onClose={onClose}
    >
      <p>
        The project's services, jobs, domains, files and versions go to the trash for seven days.
        Its backups stay.
      </p>
      {item.volumes.length > 0 ? (
        <Switch
          label="Move its volumes to the trash too"
          hint={item.volumes.map(({ name }) => name).join(", ")}
          checked={volumes}
          onChange={setVolumes}
        />
      ) : null}
    </RemoveDialog>
  );
}
