import type { UserPlan } from "~/platform/api/schema";
import { bytes } from "~/platform/util/bytes";
import { plural, sentence } from "~/platform/util/words";
import { DAY_SECONDS } from "~/platform/forms/codecs";

export const RESETS = [
  { value: "never", label: "Never" },
  { value: "daily", label: "Daily" },
  { value: "weekly", label: "Weekly, on Monday" },
  { value: "monthly", label: "Monthly, on the 1st" },
  { value: "anniversary", label: "Monthly, on the user’s own day" },
];

export function resetLabel(reset = "never"): string {
  return (
    RESETS.find((each) => each.value === reset)?.label ??
    sentence(reset.replace(/^(\d+)d$/, "every $1 days").replace(":", ": "))
  );
}

export function planSummary(plan: UserPlan): string {
  const duration = plural(plan.durationSeconds / DAY_SECONDS, "day");
  return [
    plan.dataLimitBytes > 0 ? bytes(plan.dataLimitBytes) : "No data limit",
    plan.durationSeconds > 0 && (plan.onHold ? `${duration} from first use` : duration),
    plan.deviceLimit && plural(plan.deviceLimit, "device"),
  ]
    .filter(Boolean)
    .join(", ");
}
