import { useEffect, useState } from "react";
import { type ApiProblem, asProblem } from "~/platform/api/problem";
import { type Log, readLog } from "./logStream";

const RETRY_MILLIS = 2000;

/** Reads a log. If it `follows`, it asks again when the workers or the master have changed. */
export function useLog(
  url: string | undefined,
  follows: boolean,
): { log?: Log; problem?: ApiProblem } {
  const [last, setLast] = useState<{ url: string; log?: Log; problem?: ApiProblem }>();
  useEffect(() => {
    const abort = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    async function read(from: string) {
      const problem = await readLog(from, abort.signal, (log) => setLast({ url: from, log })).then(
        () => undefined,
        asProblem,
      );
      if (abort.signal.aborted) {
        return;
      }
      if (problem) {
        setLast((old) => ({ ...(old?.url === from ? old : { url: from }), problem }));
      }
      if (follows && problem?.field === undefined) {
        timer = setTimeout(() => void read(from), RETRY_MILLIS);
      }
    }
    if (url !== undefined) {
      void read(url);
    }
    return () => {
      abort.abort();
      clearTimeout(timer);
    };
  }, [url, follows]);
  return last !== undefined && last.url === url ? last : {};
}
