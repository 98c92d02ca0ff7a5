import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { RestoredFromTrash } from "~/platform/api/types/cluster";
import { showToast, showUndo, warn } from "~/platform/ui/toasts";

/** What the trash calls the things that it keeps. */
export type TrashedKind = "user" | "instance" | "volume" | "service" | "job" | "project";

/** Reports a deletion that needed no confirmation: with an Undo button, or with its refusal. */
export function reportTrashing(kind: TrashedKind, name: string, deletion: Promise<unknown>): void {
  deletion.then(() => showTrashed(kind, name), warnUndeleted(name));
}

export function warnUndeleted(name: string): (error: unknown) => void {
  return (error) => warn(`${name} is not deleted`, asProblem(error).detail);
}

/** Says that something is in the trash, and offers to restore it. */
export function showTrashed(kind: TrashedKind, name: string): void {
  showUndo(`${name} is in the trash`, () => {
    restoreNewest(kind, name).then(showRestored, (error: unknown) =>
      warn(`${name} is not restored`, asProblem(error).detail),
    );
  });
}

export function showRestored({ name, notes }: RestoredFromTrash): void {
  showToast(`${name} is restored`, notes.join(" ") || undefined);
}

function restoreNewest(kind: TrashedKind, name: string): Promise<RestoredFromTrash> {
  return call(apiPath("trash/{entry}:restore", `${kind}/${name}`), { method: "POST", body: {} });
}
