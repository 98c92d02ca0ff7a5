import { useCallback, useSyncExternalStore } from "react";

const KEY = "covey-seen-event";
const listeners = new Set<() => void>();
/** On a first visit, events older than an hour count as read. */
let memory = new Date(Date.now() - 3_600_000).toISOString();

/** The time of the newest event that has been read in this browser. */
export function useSeen(): [string, (at: string) => void] {
  const subscribe = useCallback((listener: () => void) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  }, []);
  const seen = useSyncExternalStore(subscribe, read);
  const mark = useCallback((at: string) => {
    memory = at;
    try {
      localStorage.setItem(KEY, at);
    } catch {
      // Without local storage, the value lasts until the page is closed.
    }
    listeners.forEach((each) => each());
  }, []);
  return [seen, mark];
}

function read(): string {
  try {
    return localStorage.getItem(KEY) ?? memory;
  } catch {
    return memory;
  }
}
