import { call } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { UserPlan } from "~/api/schema";
import { FormDialog } from "~/forms/FormDialog";
import { TermFields } from "~/forms/TermFields";
import { termsOf, termsBody, numberOf, numberText, DAY_SECONDS, TERM_FIELDS } from "~/forms/terms";
import { useAction, fieldError } from "~/forms/useAction";
import { useFields, notANumber } from "~/forms/useFields";
import { limitOf, limitText, LIMIT_ERROR } from "~/forms/user";
import { useItems } from "~/live/hooks";
import type { Ends } from "~/pages/parts/Parts";
import { CheckList, Check } from "~/ui/CheckList";
import { TextField, FieldRow } from "~/ui/Field";

/** Creates a plan, or edits the given one. */
export function PlanForm(props: Ends & { plan?: UserPlan }) {
  const { plan } = props;
  const routes = useItems("routes").items;
  const [values, set] = useFields({
    name: plan?.name ?? "",
    limit: limitText(plan?.dataLimitBytes ?? 0),
    days: numberText(plan?.durationSeconds, DAY_SECONDS),
    onHold: plan?.onHold ?? false,
    routes: (plan?.routes ?? []) as readonly string[],
    ...termsOf(plan),
  });
  const { limit, days, ...rest } = termsBody(values);
  const body = {
    ...rest,
    name: values.name.trim(),
    dataLimitBytes: limitOf(limit) ?? notANumber(limit),
    durationSeconds: numberOf(days, DAY_SECONDS),
  };
  const action = useAction(
    (sent: typeof body, requestId: string) =>
      plan === undefined
        ? call(apiPath("plans"), { method: "POST", body: sent, requestId })
        : call(apiPath("plans/{userplan}", plan.id), {
            method: "PATCH",
            body: sent,
            requestId,
            ifMatch: plan.revision,
          }),
    props.onDone,
  );
  const { problem } = action;
  return (
    <FormDialog
      title={plan ? `Edit ${plan.name}` : "New plan"}
      description={
        plan && "Its users change too, except for their own values and their expiry dates."
      }
      submit={plan ? "Save" : "Create plan"}
      action={action}
      scope="other"
      fields={["name", "dataLimitBytes", "durationSeconds", "onHold", "routes", ...TERM_FIELDS]}
      onSubmit={() => void action.run(body)}
      onClose={props.onClose}
    >
      <TextField
        label="Name"
        value={values.name}
        onChange={set("name")}
        error={fieldError(problem, "name")}
      />
      <FieldRow>
        <TextField
          label="Data limit"
          placeholder="No limit"
          value={values.limit}
          onChange={set("limit")}
          error={fieldError(problem, "dataLimitBytes") && LIMIT_ERROR}
        />
        <TextField
          label="Duration in days"
          inputMode="numeric"
          placeholder="No limit"
          value={values.days}
          onChange={set("days")}
          error={
            fieldError(problem, "durationSeconds") ??
            (fieldError(problem, "onHold") && "A hold needs a duration.")
          }
        />
      </FieldRow>
      <Check label="On hold until first use" checked={values.onHold} onChange={set("onHold")} />
      <TermFields values={values} set={set} problem={problem} />
      <CheckList
        label="Routes"
        all="All routes, later ones included"
        items={routes.map((route) => ({ value: route.id, label: route.name }))}
        chosen={values.routes}
        onChange={set("routes")}
        error={fieldError(problem, "routes")}
      />
    </FormDialog>
  );
}
