import type { Instance } from "~/api/types/instance";
import type { Operation } from "~/api/types/work";
import { useItems } from "~/live/hooks";
import { MIGRATION } from "~/pages/operations/words";

/** The operation that is migrating an instance now. */
export function useMigration(instance: Instance): Operation | undefined {
  return useItems("operations").items.find(
    ({ type, parameters, status }) =>
      type === MIGRATION &&
      parameters?.["instance"] === instance.id &&
      (status.state === "Pending" || status.state === "Running"),
  );
}
