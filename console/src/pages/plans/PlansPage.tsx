import { Tags } from "lucide-react";
import { SELF, apiPath } from "~/api/paths";
import type { UserPlan } from "~/api/schema";
import { planSummary, resetLabel } from "~/forms/terms";
import { editAction, removeAtOnce } from "~/kinds/kind";
import { kindPages } from "~/kinds/kindPages";
import { useList } from "~/live/useList";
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
  actions: [editAction(EditPlan), removeAtOnce((id) => apiPath("plans/{userPlan}", id))],
});
