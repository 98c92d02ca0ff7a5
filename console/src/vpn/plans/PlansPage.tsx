import { Tags } from "lucide-react";
import { SELF, apiPath } from "~/platform/api/paths";
import type { UserPlan } from "~/platform/api/schema";
import { planSummary, resetLabel } from "./terms";
import { editAction, removeConfirmed } from "~/platform/kinds/kind";
import { kindPages } from "~/platform/kinds/kindPages";
import { useList } from "~/platform/live/useList";
import { EditPlan, NewPlan } from "./PlanForm";

export const { List, Item } = kindPages<UserPlan>({
  noun: "Plan",
  title: "Plans",
  text: "Named sets of data limit, reset, duration, routes and devices.",
  icon: Tags,
  empty: "Give many users the same limits. Changing a plan changes its users.",
  path: `${SELF}/plans`,
  scope: "other",
  useList: () => useList(apiPath("plans")),
  columns: [
    { name: "Includes", of: planSummary },
    { name: "Reset", of: (plan) => resetLabel(plan.reset) },
    { name: "Routes", of: (plan) => plan.routeNames.join(", ") || "All" },
  ],
  facts: [
    { name: "Addresses at once", of: (plan) => plan.addressLimit || "No limit" },
    {
      name: "Speed",
      of: (plan) => (plan.speedLimitMbps ? `${plan.speedLimitMbps} Mbit/s` : "No limit"),
    },
  ],
  create: { label: "New plan", form: NewPlan },
  actions: [editAction(EditPlan), removeConfirmed((id) => apiPath("plans/{userPlan}", id))],
});
