import { useEffect, useRef } from "react";
import { useLive } from "./hooks";

/** Metrics arrive every second. After this long without any, the stream is reopened. */
const SILENCE_MILLIS = 15_000;
/** The interval between checks for a restored quorum. */
const LOOK_MILLIS = 8_000;

/**
 * Reopens a stream that is open but useless: after a failover another master has the metrics, and
 * no event announces that a lost quorum is back.
 */
export function useLiveness(noQuorum: boolean): void {
  const { store, state, retry } = useLive();
  const live = state.phase === "live";
  const heard = useRef(0);
  useEffect(() => store.subscribe("metrics", () => (heard.current = Date.now())), [store]);
  useEffect(() => {
    if (!live) {
      return undefined;
    }
    heard.current = Date.now();
    const timer = setInterval(() => {
      if (Date.now() - heard.current > SILENCE_MILLIS) {
        retry();
      }
    }, SILENCE_MILLIS / 3);
    return () => clearInterval(timer);
  }, [live, retry]);
  useEffect(() => {
    const timer = live && noQuorum ? setTimeout(retry, LOOK_MILLIS) : undefined;
    return () => clearTimeout(timer);
  }, [live, noQuorum, retry]);
}
