import { useEffect } from "react";
import { useSession } from "~/platform/session/session";
import { useItems } from "~/platform/live/hooks";
import { Notice } from "~/platform/ui/Notice";
import { bytes } from "~/platform/util/bytes";
import { plural } from "~/platform/util/words";

/** Shows resellers how much of their quota they have handed out. */
export function QuotaNotice() {
  const { session, refresh } = useSession();
  const { reseller } = session;
  const { items } = useItems("users");
  const handedOut =
    reseller && `${items.length} ${items.reduce((sum, user) => sum + user.dataLimitBytes, 0)}`;
  useEffect(() => {
    if (handedOut !== undefined) {
      refresh();
    }
  }, [handedOut, refresh]);
  if (reseller === undefined) {
    return null;
  }
  const { owned, maxUsers, maxDataBytes } = reseller;
  const shares = [
    maxUsers > 0 && `${owned.users} of ${plural(maxUsers, "user")}`,
    maxDataBytes > 0 && `${bytes(owned.dataBytes)} of ${bytes(maxDataBytes)} in data limits`,
    maxDataBytes > 0 && `${bytes(owned.trafficBytes)} of ${bytes(maxDataBytes)} in traffic`,
  ].filter(Boolean);
  return shares.length === 0 ? null : <Notice tone="info">Your quota: {shares.join(", ")}.</Notice>;
}
