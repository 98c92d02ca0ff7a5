import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Admin } from "~/api/schema";
import { FormDialog } from "~/forms/FormDialog";
import { numberOf, numberText } from "~/forms/terms";
import { useAction, fieldError } from "~/forms/useAction";
import { useFields, notANumber } from "~/forms/useFields";
import { limitOf, limitText, LIMIT_ERROR } from "~/forms/user";
import { useList } from "~/live/useList";
import { CheckList } from "~/ui/CheckList";
import { TextField } from "~/ui/Field";
import { bytes } from "~/util/bytes";
import { plural } from "~/util/words";
import type { Ends } from "~/pages/parts/Parts";

/** Changes what a reseller may hand out. */
export function EditQuota(props: Ends & { admin: Admin }) {
  const { admin } = props;
  const plans = useList(apiPath("plans")).items ?? [];
  const [values, set] = useFields({
    users: numberText(admin.maxUsers),
    data: limitText(admin.maxDataBytes),
    reset: admin.quotaReset,
    plans: admin.plans as readonly string[],
  });
  const action = useAction(sender("PATCH", apiPath("/v1/admins/{admin}", admin.id)), props.onDone);
  const { problem } = action;
  return (
    <FormDialog
      title={`Quota of ${admin.name}`}
      description={
        admin.owned &&
        `They have ${plural(admin.owned.users, "user")} with ${bytes(admin.owned.dataBytes)} in limits, ` +
          `and have used ${bytes(admin.owned.trafficBytes)}.`
      }
      submit="Save"
      action={action}
      fields={["maxUsers", "maxDataBytes", "quotaReset", "plans"]}
      onSubmit={() =>
        void action.run({
          maxUsers: numberOf(values.users),
          maxDataBytes: limitOf(values.data) ?? notANumber(values.data),
          quotaReset: values.reset,
          plans: [...values.plans],
        })
      }
      onClose={props.onClose}
    >
      <TextField
        label="Users"
        inputMode="numeric"
        placeholder="No limit"
        value={values.users}
        onChange={set("users")}
        error={fieldError(problem, "maxUsers")}
      />
      <TextField
        label="Data"
        hint="Limits their users' traffic in each period, and the sum of their data limits."
        placeholder="No limit"
        value={values.data}
        onChange={set("data")}
        error={fieldError(problem, "maxDataBytes") && LIMIT_ERROR}
      />
      <TextField
        label="Period"
        hint="Such as monthly, monthly:15, 30d or never."
        value={values.reset}
        onChange={set("reset")}
        error={fieldError(problem, "quotaReset")}
      />
      <CheckList
        label="Plans that they may sell"
        all="Any plan, and any settings"
        items={plans.map((plan) => ({ value: plan.id, label: plan.name }))}
        chosen={values.plans}
        onChange={set("plans")}
        error={fieldError(problem, "plans")}
      />
    </FormDialog>
  );
}
