import { useItems } from "./hooks";

/** The cluster's time zone, in which users' dates are shown and entered. */
export function useTimeZone(): string {
  return useItems("clusters").items.find((cluster) => cluster.self)?.timeZone ?? "UTC";
}
