import type { User } from "~/api/types/vpn";
import { bytes, parseBytes } from "~/util/bytes";
import { fromDateField, toDateField } from "~/util/time";
import {
  termsOf,
  termsBody,
  numberOf,
  numberText,
  DAY_SECONDS,
  TERM_FIELDS,
  type TermValues,
} from "./terms";
import { changed } from "./useFields";

export interface UserValues extends TermValues {
  name: string;
  /** As typed: "", "50 GB", "1.5 TB". */
  limit: string;
  /** In the format of a date input; "" for never. */
  lastDay: string;
  /** The time zone in which that day ends. */
  zone: string;
  /** Empty for all routes. */
  routes: readonly string[];
  note: string;
  /** Ids; empty for none. */
  plan: string;
  owner: string;
  /** Empty unless the user is on hold. */
  holdDays: string;
}

export const LIMIT_ERROR = "An amount like 50 GB or 1.5 TB, or empty for no limit.";

export function valuesOf(user: User, zone: string): UserValues {
  return {
    name: user.name,
    limit: limitText(user.dataLimitBytes),
    lastDay: toDateField(user.expiresAt, zone),
    zone,
    routes: user.routes,
    note: user.note ?? "",
    plan: user.plan ?? "",
    owner: user.owner ?? "",
    holdDays: user.expiresAt ? "" : numberText(user.holdSeconds, DAY_SECONDS),
    ...termsOf(user),
  };
}

/** Whether the form puts the user on another plan, which then supplies their settings. */
export function takesPlan(values: UserValues, current = ""): boolean {
  return values.plan !== "" && values.plan !== current;
}

/** The API's names of the fields that show their own errors. */
export function shownFields(fromPlan: boolean): string[] {
  const own = ["dataLimitBytes", "expiresAt", "routes", "holdSeconds", ...TERM_FIELDS];
  return ["name", "note", ...(fromPlan ? [] : own)];
}

export function limitText(count: number): string {
  return count === 0 ? "" : exactBytes(count);
}

/** The limit in bytes: 0 for none, undefined when it cannot be read. */
export function limitOf(text: string): number | undefined {
  return text.trim() === "" ? 0 : parseBytes(text);
}

/** The body that creates a user. */
export function newUser(values: UserValues, dataLimitBytes: number) {
  const expiresAt = fromDateField(values.lastDay, values.zone);
  const { plan, owner, reset, deviceLimit, addressLimit, holdDays } = values;
  const account = {
    name: values.name.trim(),
    note: values.note.trim(),
    ...(owner !== "" && { owner }),
  };
  if (takesPlan(values)) {
    return { ...account, plan };
  }
  return {
    ...account,
    dataLimitBytes,
    ...(expiresAt === undefined ? {} : { expiresAt }),
    routes: values.routes,
    ...termsBody(changed(termsOf(), { reset, deviceLimit, addressLimit })),
    ...(holdDays !== "" && { holdSeconds: numberOf(holdDays, DAY_SECONDS) }),
  };
}

/** The merge patch between two states of the form: only what was changed. */
export function userPatch(before: UserValues, next: UserValues, dataLimitBytes: number) {
  const { name, note, plan, owner } = next;
  const shown = takesPlan(next, before.plan) ? { ...before, name, note, plan, owner } : next;
  const { limit, lastDay, holdDays, zone: _, ...rest } = changed(before, shown);
  return {
    ...termsBody(rest),
    ...(holdDays !== undefined && { holdSeconds: numberOf(holdDays, DAY_SECONDS) }),
    ...(limit === undefined ? {} : { dataLimitBytes }),
    ...(lastDay === undefined ? {} : { expiresAt: fromDateField(lastDay, next.zone) ?? null }),
  };
}

/** The date `days` from now, in the format of a date input. */
export function dateIn(days: number, zone: string): string {
  return toDateField(new Date(Date.now() + days * 86_400_000).toISOString(), zone);
}

/** Formats bytes without rounding, so that the text parses to the same number. */
function exactBytes(count: number): string {
  const short = bytes(count);
  return parseBytes(short) === count ? short : `${count / 1e6} MB`;
}
