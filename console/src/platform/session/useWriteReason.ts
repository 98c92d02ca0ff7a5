import { useCallback, useSyncExternalStore } from "react";
import { linked } from "~/platform/api/paths";
import { useLive } from "~/platform/live/hooks";
import type { LiveStore } from "~/platform/live/store";
import { CLUSTER_DELETE, MASTER_SWAPS, hasEnded } from "~/platform/operations/words";
import { GRACE_MILLIS } from "./banner";
import { useSession } from "./session";

/**
 * What a button changes. A master swap locks the `topology`: nodes, masters, inbounds, routes, join
 * strings, upgrades and the deletion. An `operation` can be controlled under every lock. A `form`
 * is open to every role that writes, because the button that opened it has checked the role.
 */
export type WriteScope = "topology" | "operation" | "users" | "guests" | "form" | "other";

const SCOPES_OF_ROLE: Record<"operator" | "support" | "reseller", readonly WriteScope[]> = {
  operator: ["guests", "operation", "form"],
  support: ["users", "form"],
  reseller: ["users", "form"],
};

/** Why such a write would be refused now, or undefined. Pass it as a button's `reason`. */
export function useWriteReason(scope: WriteScope = "other"): string | undefined {
  const { session } = useSession();
  const { store, state, staleSeconds } = useLive();
  const subscribe = useCallback((f: () => void) => store.subscribe("operations", f), [store]);
  const lock = useSyncExternalStore(subscribe, () => lockOf(store, scope));
  if (session.role === "viewer") {
    return "You are signed in as a viewer. Ask an administrator to do this.";
  }
  if (session.role !== "admin" && !SCOPES_OF_ROLE[session.role].includes(scope)) {
    return `Your role is ${session.role}. Ask an administrator to do this.`;
  }
  if (state.phase === "lost" && state.nextAt - state.since >= GRACE_MILLIS) {
    return `${linked === undefined ? "This master" : "The cluster"} is unreachable, so nothing can be changed now.`;
  }
  if (staleSeconds !== undefined) {
    return "This master has no quorum, so nothing can be changed now.";
  }
  return lock;
}

function lockOf(store: LiveStore, scope: WriteScope): string | undefined {
  const open = [...store.list("operations").items.values()]
    .map((entry) => entry.value)
    .filter((operation) => scope !== "operation" && !hasEnded(operation));
  if (open.some((o) => o.type === CLUSTER_DELETE && o.confirmation?.given)) {
    return "The cluster is being deleted.";
  }
  const swap = open.find((o) => scope === "topology" && MASTER_SWAPS.includes(o.type));
  return (
    swap &&
    `The master swap from ${swap.subject} locks this. Wait for it, or cancel it under Operations.`
  );
}
