import { useCallback, useSyncExternalStore } from "react";

const listeners = new Set<() => void>();
/** Without local storage, values last until the page is closed. */
const unsaved = new Map<string, string>();

/** A preference that this browser remembers. All its readers see a change at once. */
export function useStored(key: string): [string | null, (value: string) => void] {
  const value = useSyncExternalStore(subscribe, () => read(key));
  const set = useCallback(
    (next: string) => {
      try {
        localStorage.setItem(key, next);
      } catch {
        unsaved.set(key, next);
      }
      listeners.forEach((each) => each());
    },
    [key],
  );
  return [value, set];
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function read(key: string): string | null {
  try {
    return unsaved.get(key) ?? localStorage.getItem(key);
  } catch {
    return null;
  }
}
