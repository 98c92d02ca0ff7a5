import type { UserPlan } from "~/api/schema";
import { bytes } from "~/util/bytes";
import { plural, sentence } from "~/util/words";
import { notANumber } from "./useFields";

/** The fields that users and plans share, as typed; empty for none. */
export interface TermValues {
  reset: string;
  deviceLimit: string;
  addressLimit: string;
}

export const TERM_FIELDS = ["reset", "deviceLimit", "addressLimit"];
export const DAY_SECONDS = 86_400;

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

export function termsOf(item?: Pick<UserPlan, keyof TermValues>): TermValues {
  return {
    reset: item?.reset ?? "never",
    deviceLimit: numberText(item?.deviceLimit),
    addressLimit: numberText(item?.addressLimit),
  };
}

/** Converts the shared fields for the API, and keeps the others. */
export function termsBody<V extends Partial<TermValues>>(values: V) {
  const { deviceLimit, addressLimit, ...rest } = values;
  return {
    ...rest,
    ...(deviceLimit !== undefined && { deviceLimit: numberOf(deviceLimit) }),
    ...(addressLimit !== undefined && { addressLimit: numberOf(addressLimit) }),
  };
}

/** Reads a number of units; 0 for empty text. */
export function numberOf(text: string, unit = 1): number {
  return Number.isFinite(Number(text)) ? Math.round(Number(text) * unit) : notANumber(text);
}

export function numberText(value: number | undefined, unit = 1): string {
  return value ? String(value / unit) : "";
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
