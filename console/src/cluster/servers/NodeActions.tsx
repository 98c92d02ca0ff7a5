import {
  CirclePause,
  CirclePlay,
  Crown,
  Minus,
  PackagePlus,
  Pencil,
  Plus,
  RotateCw,
  Trash2,
} from "lucide-react";
import { useCallback } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Node } from "~/platform/api/types/cluster";
import { useDialog } from "~/platform/navigation/useDialog";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormProblem } from "~/platform/forms/FormProblem";
import { useAction } from "~/platform/forms/useAction";
import { useLive } from "~/platform/live/hooks";
import { Button } from "~/platform/ui/Button";
import { showToast } from "~/platform/ui/toasts";
import { drainReason, makeMasterReason, roleReason } from "./reasons";
import styles from "~/platform/ui/panel.module.css";

/** Promotes a worker to master at once, or demotes a master after a confirmation. */
function RoleButton(props: { node: Node; reason: string | undefined }) {
  const { node, reason } = props;
  const { store } = useLive();
  const { show } = useDialog();
  const send = useCallback(
    (id: string, requestId: string) =>
      call(apiPath("masters"), { method: "POST", body: { node: id }, requestId }),
    [],
  );
  const done = useCallback(
    (next: Node) => {
      store.put("nodes", next);
      showToast(
        `${next.name} becomes a master`,
        "It votes once that keeps the number of votes odd.",
      );
    },
    [store],
  );
  const action = useAction(send, done);
  const master = node.roles.includes("master");
  return (
    <>
      <Button
        icon={master ? <Minus size={15} /> : <Plus size={15} />}
        className={styles["wide"]}
        busy={action.busy}
        reason={reason}
        onClick={() => (master ? show("make-worker", node.id) : void action.run(node.id))}
      >
        {master ? "Make it a worker…" : "Add it to the masters"}
      </Button>
      <FormProblem problem={action.problem} onAgain={() => void action.again()} />
    </>
  );
}

export function NodeActions(props: { node: Node }) {
  const { node } = props;
  const { store } = useLive();
  const { show } = useDialog();
  const reason = useWriteReason("topology");
  const active = node.availability === "active";
  const send = useCallback(
    (verb: "drain" | "resume", requestId: string) =>
      call(apiPath(`nodes/{node}:${verb}`, node.id), { method: "POST", requestId }),
    [node.id],
  );
  const done = useCallback(
    (next: Node) => {
      store.put("nodes", next);
      showToast(
        next.availability === "active"
          ? `${next.name} takes users again`
          : `${next.name} takes nothing new`,
        next.availability === "active" ? undefined : "Its panel shows what has yet to move.",
      );
    },
    [store],
  );
  const action = useAction(send, done);
  return (
    <>
      <div className={styles["actions"]}>
        <Button
          icon={active ? <CirclePause size={15} /> : <CirclePlay size={15} />}
          busy={action.busy}
          reason={reason ?? drainReason(node)}
          onClick={() => void action.run(active ? "drain" : "resume")}
        >
          {active ? "Drain" : "Resume"}
        </Button>
        <Button
          icon={<Pencil size={14} />}
          reason={reason}
          onClick={() => show("edit-node", node.id)}
        >
          Edit…
        </Button>
        {node.roles.includes("worker") ? (
          <Button
            icon={<PackagePlus size={15} />}
            className={styles["wide"]}
            reason={reason}
            onClick={() => show("prepare-node", node.id)}
          >
            Install packages…
          </Button>
        ) : null}
        <Button
          icon={<RotateCw size={15} />}
          className={styles["wide"]}
          reason={reason}
          onClick={() => show("reboot-node", node.id)}
        >
          Reboot…
        </Button>
        <Button
          icon={<Crown size={15} />}
          className={styles["wide"]}
          reason={reason ?? makeMasterReason(node)}
          onClick={() => show("make-master", node.id)}
        >
          Make this the master…
        </Button>
        <RoleButton node={node} reason={reason ?? roleReason(node)} />
        <Button
          look="danger"
          icon={<Trash2 size={14} />}
          className={styles["wide"]}
          reason={reason}
          onClick={() => show("delete-node", node.id)}
        >
          Remove…
        </Button>
      </div>
      <FormProblem problem={action.problem} onAgain={() => void action.again()} />
    </>
  );
}
