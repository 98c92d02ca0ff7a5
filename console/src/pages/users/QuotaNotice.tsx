import { useEffect } from "react";
import { useSession } from "~/app/session";
import { useItems } from "~/live/hooks";
import { Notice } from "~/ui/Notice";
import { bytes } from "~/util/bytes";
import { plural } from "~/util/words";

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
