import { apiPath } from "~/platform/api/paths";

import { byId } from "~/platform/forms/choices";
import { QuickPicks } from "~/platform/forms/QuickPicks";
import { useLocalForm } from "~/platform/forms/useForm";
import { useList } from "~/platform/live/useList";
import { parseBytes } from "~/platform/util/bytes";
import { plural } from "~/platform/util/words";
import { type BulkRequest, changeOf, type Selection } from "./bulk";
import { BulkDialog } from "./BulkDialog";

export const CHANGES = [
  { value: "extend", label: "Extend" },
  { value: "shorten", label: "Take time off" },
  { value: "add-data", label: "Add data" },
  { value: "plan", label: "Change plan" },
  { value: "enable", label: "Enable" },
  { value: "disable", label: "Disable" },
  { value: "reset", label: "Reset usage" },
  { value: "delete", label: "Delete" },
] as const;
export type Change = (typeof CHANGES)[number]["value"];

const LASTS = [
  { value: "once", label: "Until the usage is next reset" },
  { value: "always", label: "In every period" },
];
const NO_PLAN = "-";
const STATES = ["Active", "Limited", "Expired", "Disabled"].map((label) => ({
  label,
  value: `status.state=${label.toLowerCase()}`,
}));

/** Changes the given users, or else those that match a filter. */
export function ChangeUsers(props: {
  selection?: Selection;
  change: Change;
  onStarted?(): void;
  onClose(): void;
}) {
  const { selection } = props;
  const form = useLocalForm({
    change: props.change,
    filter: "",
    days: "30",
    data: "50 GB",
    lasts: "once",
    plan: "",
  });
  const { values } = form;
  const plans = useList(apiPath("plans")).items ?? [];
  const write = writeOf(values);
  return (
    <BulkDialog
      title={selection ? `Change ${plural(selection.count, "user")}` : "Change users by filter"}
      form={form}
      reason={write.missing}
      change={() =>
        changeOf({ action: write.action, body: write.body }, selection ?? { filter: values.filter })
      }
      onStarted={props.onStarted}
      onClose={props.onClose}
    >
      {selection ? null : (
        <div>
          <form.Text
            name="filter"
            label="Filter"
            placeholder="All users"
            hint="Such as plan=trial,expiresAt<2031-01-31 or note~paid."
            mono
          />
          <QuickPicks
            label="Filter"
            picks={[...STATES, { label: "All", value: "" }]}
            onPick={(filter) => form.set("filter", filter)}
          />
        </div>
      )}
      <form.Select name="change" label="Action" choices={CHANGES} />
      {values.change === "extend" ? (
        <form.Text
          name="days"
          label="Days to add"
          hint="For expired users they count from now."
          inputMode="numeric"
        />
      ) : null}
      {values.change === "shorten" ? (
        <form.Text name="days" label="Days to take off" inputMode="numeric" />
      ) : null}
      {values.change === "add-data" ? (
        <>
          <form.Text name="data" label="Data to add" />
          <form.Select name="lasts" label="It lasts" choices={LASTS} />
        </>
      ) : null}
      {values.change === "plan" ? (
        <form.Select
          name="plan"
          label="Plan"
          placeholder="Choose a plan"
          choices={[...byId(plans), { value: NO_PLAN, label: "No plan" }]}
        />
      ) : null}
    </BulkDialog>
  );
}

function writeOf(values: {
  change: Change;
  days: string;
  data: string;
  lasts: string;
  plan: string;
}): BulkRequest & { missing?: string | undefined } {
  const { change, days, plan } = values;
  const bytes = parseBytes(values.data) ?? 0;
  switch (change) {
    case "extend":
    case "shorten":
      return {
        action: change,
        body: { seconds: Number(days) * 86_400 },
        missing: /^[1-9]\d*$/.test(days) ? undefined : "Enter a number of days.",
      };
    case "add-data":
      return {
        action: change,
        body: { bytes, once: values.lasts === "once" },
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
