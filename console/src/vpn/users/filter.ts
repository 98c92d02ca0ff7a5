import type { User } from "~/platform/api/types/vpn";

export type UserFilter =
  | "all"
  | "online"
  | "active"
  | "onHold"
  | "limited"
  | "expired"
  | "disabled";

export const FILTERS: readonly { value: UserFilter; label: string }[] = [
  { value: "all", label: "All" },
  { value: "online", label: "Online" },
  { value: "active", label: "Active" },
  { value: "onHold", label: "On hold" },
  { value: "limited", label: "Limited" },
  { value: "expired", label: "Expired" },
  { value: "disabled", label: "Disabled" },
];

export function asFilter(text: string | null): UserFilter {
  return FILTERS.find((f) => f.value === text)?.value ?? "all";
}

/** The API takes 16 terms, and a state is one. */
const MOST_WORDS = 15;

/**
 * The filter of the API for a state and a search, whose words must all occur; undefined for
 * everybody.
 */
export function filterOf(state: UserFilter, search: string): string | undefined {
  const words = search.replaceAll("\\", " ").split(/\s+/).filter(Boolean).slice(0, MOST_WORDS);
  const terms = words.map((word) => `any~${word.replace(/^=+/, "").replaceAll(",", "\\,")}`);
  if (state !== "all") {
    terms.push(state === "online" ? "online>0" : `status.state=${state}`);
  }
  return terms.join(",") || undefined;
}

/** Used share of the limit; null without a limit. */
export function usedShare(user: User): number | null {
  return user.dataLimitBytes === 0 ? null : user.usedBytes / allowedBytes(user);
}

/** What a user with a limit may use in this period. */
export function allowedBytes(user: User): number {
  return user.dataLimitBytes + user.topUpBytes;
}

/** The columns by which users can be sorted, with their fields in the API. */
export const COLUMNS = [
  { id: "name", header: "Name", field: "name" },
  { id: "state", header: "State", field: "status.state" },
  { id: "usedBytes", header: "Used", field: "usedBytes" },
  { id: "expiresAt", header: "Expires", field: "expiresAt" },
  { id: "online", header: "Online", field: "online" },
] as const;

export interface Sort {
  column: (typeof COLUMNS)[number];
  desc: boolean;
}

/** Parses a sort parameter such as "usedBytes.desc"; anything invalid sorts by name. */
export function parseSort(text: string | null): Sort {
  const [id, direction] = (text ?? "").split(".");
  const column = COLUMNS.find((each) => each.id === id);
  return { column: column ?? COLUMNS[0], desc: column !== undefined && direction === "desc" };
}

export function sortText({ column, desc }: Sort): string | null {
  return column.id === "name" && !desc ? null : `${column.id}${desc ? ".desc" : ""}`;
}

/** The order as the API takes it; undefined for its own, by name. */
export function sortOf(sort: Sort): string | undefined {
  return sortText(sort) === null ? undefined : `${sort.desc ? "-" : ""}${sort.column.field}`;
}
