import { apiPath } from "~/api/paths";
import type { User } from "~/api/types/vpn";
import { QuickPicks } from "~/forms/QuickPicks";
import { useFields } from "~/forms/useFields";
import { useList } from "~/live/useList";
import { TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { parseBytes } from "~/util/bytes";
import { plural } from "~/util/words";
import { type BulkRequest, matching, target } from "./bulk";
import { BulkDialog } from "./BulkDialog";

export const CHANGES = [
  { value: "extend", label: "Extend" },
  { value: "add-data", label: "Add data" },
  { value: "plan", label: "Change plan" },
  { value: "enable", label: "Enable" },
  { value: "disable", label: "Disable" },
  { value: "reset", label: "Reset usage" },
  { value: "delete", label: "Delete" },
] as const;
export type Change = (typeof CHANGES)[number]["value"];

const NO_PLAN = "-";
const STATES = ["Active", "Limited", "Expired", "Disabled"].map((label) => ({
  label,
  value: `status.state=${label.toLowerCase()}`,
}));

/** Changes the given users, or else those that match a filter. */
export function ChangeUsers(props: { users?: readonly User[]; change: Change; onClose(): void }) {
  const { users } = props;
  const [values, set] = useFields({
    change: props.change,
    filter: "",
    days: "30",
    data: "50 GB",
    plan: "",
  });
  const plans = useList(apiPath("plans")).items ?? [];
  const write = writeOf(values);
  return (
    <BulkDialog
      title={users ? `Change ${plural(users.length, "user")}` : "Change users by filter"}
      reason={write.missing}
      request={async () => ({
        action: write.action,
        body: write.body,
        items: users?.map(target) ?? (await matching(values.filter.trim())),
      })}
      onClose={props.onClose}
    >
      {users ? null : (
        <div>
          <TextField
            label="Filter"
            placeholder="All users"
            hint="Such as plan=trial,expiresAt<2031-01-31 or note~paid."
            mono
            value={values.filter}
            onChange={set("filter")}
          />
          <QuickPicks label="Filter" picks={STATES} none="All" onPick={set("filter")} />
        </div>
      )}
      <SelectField
        label="Action"
        value={values.change}
        choices={CHANGES}
        onChange={set("change")}
      />
      {values.change === "extend" ? (
        <TextField
          label="Days to add"
          hint="For expired users they count from now."
          inputMode="numeric"
          value={values.days}
          onChange={set("days")}
        />
      ) : null}
      {values.change === "add-data" ? (
        <TextField
          label="Data to add"
          hint="Raises the limit of those who have one, also for later periods."
          value={values.data}
          onChange={set("data")}
        />
      ) : null}
      {values.change === "plan" ? (
        <SelectField
          label="Plan"
          placeholder="Choose a plan"
          value={values.plan}
          choices={[
            ...plans.map((plan) => ({ value: plan.id, label: plan.name })),
            { value: NO_PLAN, label: "No plan" },
          ]}
          onChange={set("plan")}
        />
      ) : null}
    </BulkDialog>
  );
}

function writeOf(values: {
  change: Change;
  days: string;
  data: string;
  plan: string;
}): BulkRequest & { missing?: string | undefined } {
  const { change, days, plan } = values;
  const bytes = parseBytes(values.data) ?? 0;
  switch (change) {
    case "extend":
      return {
        action: change,
        body: { seconds: Number(days) * 86_400 },
        missing: /^[1-9]\d*$/.test(days) ? undefined : "Enter a number of days.",
      };
    case "add-data":
      return {
        action: change,
        body: { bytes },
        missing: bytes ? undefined : "Enter an amount like 50 GB.",
      };
    case "plan":
      return {
        action: "update",
        body: { plan: plan === NO_PLAN ? "" : plan },
        missing: plan ? undefined : "Choose a plan.",
      };
    case "enable":
    case "disable":
      return { action: "update", body: { enabled: change === "enable" } };
    case "reset":
    case "delete":
      return { action: change };
  }
}
