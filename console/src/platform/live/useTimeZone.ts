import { useSession } from "~/platform/session/session";
import { useItems } from "./hooks";

/** The cluster's time zone, in which users' dates are shown and entered. */
export function useTimeZone(): string {
  const { reseller } = useSession().session;
  const self = useItems("clusters").items.find((cluster) => cluster.self);
  return (reseller ?? self)?.timeZone ?? "UTC";
}
