import { Tags } from "lucide-react";
import { apiPath } from "~/api/paths";
import type { UserPlan } from "~/api/schema";
import { resetLabel, planSummary } from "~/forms/terms";
import { useList } from "~/live/useList";
import { Parts, type Column } from "~/pages/parts/Parts";
import { PlanForm } from "./PlanForm";

const COLUMNS: readonly Column<UserPlan>[] = [
  { name: "Includes", of: planSummary },
  { name: "Reset", of: (plan) => resetLabel(plan.reset) },
  { name: "Routes", of: (plan) => plan.routeNames.join(", ") || "All" },
];

function EditPlan(props: { item: UserPlan; onClose(): void }) {
  const { again } = useList(apiPath("plans"));
  const close = () => {
    again();
    props.onClose();
  };
  return <PlanForm plan={props.item} onClose={close} onDone={close} />;
}

export default function PlansPage() {
  const list = useList(apiPath("plans"));
  return (
    <Parts
      title="Plans"
      pageIcon={Tags}
      text="Named sets of data limit, reset, duration, routes and devices."
      add="New plan"
      empty="Give many users the same limits. Changing a plan changes its users."
      list={list}
      one={(id) => apiPath("plans/{userplan}", id)}
      columns={COLUMNS}
      form={PlanForm}
      editor={EditPlan}
      adminsOnly
    />
  );
}
