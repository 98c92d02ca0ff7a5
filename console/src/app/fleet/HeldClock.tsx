import { useQuery } from "@tanstack/react-query";
import { lazy, Suspense, useState } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { Button } from "~/platform/ui/Button";
import styles from "./ClusterCard.module.css";

const SetClusterTime = lazy(() => import("~/cluster/settings/SetClusterTime"));

/** Offers to set cluster time while it does not follow the active master's clock. */
export function HeldClock() {
  const [open, setOpen] = useState(false);
  const reason = useWriteReason();

  const { data: time, refetch } = useQuery({
    queryKey: ["time"],
    queryFn: ({ signal }) => call(apiPath("time"), { signal }),

    gcTime: 0,
  });
  if (!time?.held) {
    return null;
  }
  return (
    <div className={styles["notice"]}>
      <Button reason={reason} onClick={() => void refetch().then(() => setOpen(true))}>
        Set cluster time
      </Button>
      {open ? (
        <Suspense>
          <SetClusterTime time={time} onClose={() => setOpen(false)} />
        </Suspense>
      ) : null}
    </div>
  );
}
