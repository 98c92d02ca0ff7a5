import { Archive, Rocket, Trash2 } from "lucide-react";
import type { Project } from "~/platform/api/types/cluster";
import { ActionsMenu } from "~/platform/kinds/ItemActions";
import { useDialog } from "~/platform/navigation/useDialog";
import { MenuItem } from "~/platform/ui/Menu";
import { useProjectReason } from "./project";

export function ProjectMenu({ project }: { project: Project }) {
  const { id, name } = project;
  const { show } = useDialog();
  const reason = useProjectReason(project);
  return (
    <ActionsMenu name={name}>
      <MenuItem
        icon={<Rocket size={14} />}
        reason={reason}
        onSelect={() => show("deploy-project", name)}
      >
        Deploy…
      </MenuItem>
      <MenuItem
        icon={<Archive size={14} />}
        reason={reason}
        onSelect={() => show("backup-project", id)}
      >
        Back up…
      </MenuItem>
      <MenuItem
        danger
        icon={<Trash2 size={14} />}
        reason={reason}
        onSelect={() => show("delete-project", id)}
      >
        Delete…
      </MenuItem>
    </ActionsMenu>
  );
}
