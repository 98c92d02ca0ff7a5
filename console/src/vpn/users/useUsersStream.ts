import { useEffect, useState } from "react";
import { useLive } from "~/platform/live/hooks";
import { follow } from "~/platform/live/LiveProvider";
import type { StreamState } from "~/platform/live/stream";

/** Streams the users while `wanted` is true. */
export function useUsersStream(wanted: boolean, onSignedOut: () => void): StreamState {
  const { store } = useLive();
  const [state, setState] = useState<StreamState>({ phase: "connecting" });
  useEffect(() => {
    if (!wanted) {
      return undefined;
    }
    const stream = follow(store, ["users"], [], setState, onSignedOut);
    return () => stream.stop();
  }, [store, wanted, onSignedOut]);
  return state;
}
