import { apiPath } from "~/api/paths";
import type { ApiProblem } from "~/api/problem";
import { useList } from "~/live/useList";
import { TextField } from "~/ui/Field";
import { More } from "~/ui/More";
import { SelectField } from "~/ui/SelectField";
import { TermFields } from "./TermFields";
import { TERM_FIELDS, planSummary } from "./terms";
import { fieldError } from "./useAction";
import type { UserValues } from "./user";

interface Props {
  values: UserValues;
  set: <K extends keyof UserValues>(name: K) => (value: UserValues[K]) => void;
  problem: ApiProblem | undefined;
}

const NONE = { value: "none", label: "None" };

/** Chooses a user's plan, if the cluster has any. */
export function PlanField({ values, set }: Props) {
  const plans = useList(apiPath("plans")).items ?? [];
  const chosen = plans.find((plan) => plan.id === values.plan);
  return plans.length === 0 ? null : (
    <SelectField
      label="Plan"
      hint={chosen && planSummary(chosen)}
      value={values.plan || NONE.value}
      choices={[NONE, ...plans.map((plan) => ({ value: plan.id, label: plan.name }))]}
      onChange={(id) => set("plan")(id === NONE.value ? "" : id)}
    />
  );
}

/** Chooses a user's reseller, if the cluster has any. Only the role admin may list them. */
export function OwnerField({ values, set }: Props) {
  const owners = (useList(apiPath("/v1/admins")).items ?? []).filter(
    (admin) => admin.role === "reseller" || admin.id === values.owner,
  );
  return owners.length === 0 ? null : (
    <SelectField
      label="Reseller"
      value={values.owner || NONE.value}
      choices={[NONE, ...owners.map((admin) => ({ value: admin.id, label: admin.name }))]}
      onChange={(id) => set("owner")(id === NONE.value ? "" : id)}
    />
  );
}

/** A user's less common settings. */
export function UserTerms(props: Props) {
  const { values, set, problem } = props;
  return (
    <More
      label="Reset, hold and devices"
      wrong={[...TERM_FIELDS, "holdSeconds"].includes(problem?.field ?? "")}
    >
      <TermFields {...props} />
      <TextField
        label="Days from first use"
        optional
        inputMode="numeric"
        hint="Keeps the user on hold until they connect, and sets their expiry then."
        value={values.holdDays}
        onChange={(days) => {
          set("holdDays")(days);
          set("lastDay")("");
        }}
        error={fieldError(problem, "holdSeconds")}
      />
    </More>
  );
}
