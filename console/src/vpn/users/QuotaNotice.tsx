import { useEffect } from "react";
import { useSession } from "~/platform/session/session";
import { useItems, useLive } from "~/platform/live/hooks";
import { hasEnded } from "~/platform/operations/words";
import { Notice } from "~/platform/ui/Notice";
import { bytes } from "~/platform/util/bytes";
import { plural } from "~/platform/util/words";

/** Shows resellers how much of their quota they have handed out. */
export function QuotaNotice() {
  const { session, refresh } = useSession();
  const { reseller } = session;
  const { written } = useLive();
  const running = useItems("operations").items.filter((each) => !hasEnded(each)).length;
  const changes = reseller && `${written} ${running}`;
  useEffect(() => {
    if (changes !== undefined) {
      refresh();
    }
  }, [changes, refresh]);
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
