import { useCallback } from "react";
import { call, newRequestId } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { Instance } from "~/platform/api/types/instance";
import { useLive } from "~/platform/live/hooks";
import { showToast, warn } from "~/platform/ui/toasts";

/** Starts or stops an instance, and shows the result in a toast. */
export function useRun(): (instance: Instance, running: boolean) => void {
  const { store } = useLive();
  return useCallback(
    (instance, running) => {
      const body = { running };
      call(apiPath("instances/{instance}", instance.id), {
        method: "PATCH",
        body,
        requestId: newRequestId(),
      }).then(
        (next) => {
          store.put("instances", next);
          showToast(`${next.name} is being ${running ? "started" : "stopped"}`);
        },
        (refusal: unknown) => warn(`${instance.name} is unchanged`, asProblem(refusal).detail),
      );
    },
    [store],
  );
}

/** Restarts an instance, and shows the result in a toast. */
export function useRestart(): (instance: Instance) => void {
  return useCallback((instance) => {
    const verb = instance.status.state === "Stopped" ? "start" : "restart";
    call(apiPath("instances/{instance}:restart", instance.id), {
      method: "POST",
      requestId: newRequestId(),
    }).then(
      () => showToast(`${instance.name} is ${verb}ing`),
      (refusal: unknown) => warn(`${instance.name} was not ${verb}ed`, asProblem(refusal).detail),
    );
  }, []);
}
