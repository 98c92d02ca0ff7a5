import { useCallback } from "react";
import { useParam } from "~/util/useParam";

/** The open dialog is in the URL: `?dialog=KIND` or `?dialog=KIND:ID`. */
export type DialogKind =
  | "connect"
  | "connect-cluster"
  | "link-cluster"
  | "new-elastic"
  | "size-elastic"
  | "domains-elastic"
  | "access-elastic"
  | "balancer-elastic"
  | "rollout-cluster"
  | "snapshot-elastic"
  | "delete-elastic"
  | "delete-cluster"
  | "forget-cluster"
  | "join"
  | "new-inbound"
  | "inbound-rules"
  | "inbound-connections"
  | "edit-inbound"
  | "delete-inbound"
  | "new-instance"
  | "delete-instance"
  | "instance-log"
  | "domains-instance"
  | "clone-instance"
  | "snapshot-instance"
  | "edit-instance"
  | "migrate-instance"
  | "new-volume"
  | "grow-volume"
  | "attach-volume"
  | "detach-volume"
  | "unblock-instance"
  | "unblock-volume"
  | "snapshot-volume"
  | "replicate-volume"
  | "delete-volume"
  | "import-panel"
  | "new-route"
  | "edit-route"
  | "add-fallback"
  | "delete-route"
  | "new-user"
  | "edit-user"
  | "delete-user"
  | "user-link"
  | "user-traffic"
  | "user-devices"
  | "traffic"
  | "revoke-user"
  | "edit-node"
  | "prepare-node"
  | "delete-node"
  | "make-master"
  | "make-worker"
  | "operation";

export interface OpenDialog {
  kind: string;
  id: string;
}

export function useDialog(): {
  open: OpenDialog | null;
  show(kind: DialogKind, id?: string): void;
  close(): void;
} {
  const [value, set] = useParam("dialog");
  const colon = value?.indexOf(":") ?? -1;
  return {
    open:
      value === null
        ? null
        : colon < 0
          ? { kind: value, id: "" }
          : { kind: value.slice(0, colon), id: value.slice(colon + 1) },
    show: useCallback((kind, id) => set(id === undefined ? kind : `${kind}:${id}`), [set]),
    close: useCallback(() => set(null), [set]),
  };
}
