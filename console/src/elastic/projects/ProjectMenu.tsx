import { Archive, Play, Rocket, RotateCw, Square, Terminal, Trash2 } from "lucide-react";
import { useEffect } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useOperation } from "~/platform/operations/useOperation";
import { warn } from "~/platform/ui/toasts";
import type { Project } from "~/platform/api/types/cluster";
import { ActionsMenu } from "~/platform/kinds/ItemActions";
import { useDialog } from "~/platform/navigation/useDialog";
import { MenuItem } from "~/platform/ui/Menu";
import { useProjectReason } from "./project";

export function ProjectMenu({ project }: { project: Project }) {
  const { id, name } = project;
  const { show } = useDialog();
  const reason = useProjectReason(project);
  const start = useOperation(sender("POST", apiPath("projects/{project}:start", name)));
  useEffect(() => start.problem && warn("It did not start", start.problem.detail), [start.problem]);
  return (
    <ActionsMenu name={name}>
      {project.services.some(({ state }) => state === "Stopped") ? (
        <MenuItem
          icon={<Play size={14} />}
          reason={reason}
          onSelect={() => void start.run(undefined)}
        >
          Start
        </MenuItem>
      ) : null}
      {project.services.some(({ state }) => state !== "Stopped") ? (
        <>
          <MenuItem
            icon={<RotateCw size={14} />}
            reason={reason}
            onSelect={() => show("restart-project", id)}
          >
            Restart…
          </MenuItem>
          <MenuItem
            icon={<Square size={14} />}
            reason={reason}
            onSelect={() => show("stop-project", id)}
          >
            Stop…
          </MenuItem>
          <MenuItem icon={<Terminal size={14} />} onSelect={() => show("connect-project", id)}>
            Shell or port…
          </MenuItem>
        </>
      ) : null}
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
