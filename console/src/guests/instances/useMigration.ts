import type { Instance } from "~/platform/api/types/instance";
import type { Operation } from "~/platform/api/types/work";
import { useItems } from "~/platform/live/hooks";
import { MIGRATION } from "~/platform/operations/words";

/** The operation that is migrating an instance now. */
export function useMigration(instance: Instance): Operation | undefined {
  return useItems("operations").items.find(
    ({ type, parameters, status }) =>
      type === MIGRATION &&
      parameters?.["instance"] === instance.id &&
      (status.state === "Pending" || status.state === "Running"),
  );
}
