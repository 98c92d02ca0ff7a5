import { useCallback } from "react";
import { call, newRequestId } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { User } from "~/platform/api/types/vpn";
import { useLive } from "~/platform/live/hooks";
import { showToast, warn } from "~/platform/ui/toasts";
import { showTrashed } from "~/platform/trash/undo";

export type UserVerb = "enable" | "disable" | "delete";

const DONE: Record<UserVerb, string> = {
  enable: "enabled",
  disable: "disabled",

  delete: "deleted",
};

/** Returns a function that applies an action to one user, and shows the result in a toast. */
export function useUserVerbs(): (user: User, verb: UserVerb) => void {
  const { store } = useLive();
  return useCallback(
    (user, verb) => {
      const done = (next: User | undefined) => {
        if (next === undefined) {
          store.remove("users", user.id, user.revision);
          showTrashed("user", user.name);
        } else {
          store.put("users", next);
          showToast(`${user.name} is ${DONE[verb]}`);
        }
      };
      send(user, verb).then(done, (error: unknown) =>
        warn(`${user.name} is not ${DONE[verb]}`, asProblem(error).detail),
      );
    },
    [store],
  );
}

function send(user: User, verb: UserVerb): Promise<User | undefined> {
  const requestId = newRequestId();
  switch (verb) {
    case "enable":
    case "disable":
      return call(apiPath("users/{user}", user.id), {
        method: "PATCH",
        body: { enabled: verb === "enable" },
        requestId,
      });

    case "delete":
      return call(apiPath("users/{user}", user.id), { method: "DELETE", requestId });
  }
}
