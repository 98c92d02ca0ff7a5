import type { Plan } from "~/platform/api/types/shared";

/** Whether the user may force the removal: only if it merely lowers fault tolerance. */
export function mayForce(plan: Plan | undefined): boolean {
  return plan?.refusal?.code === "less_tolerant";
}
