import { useCallback, useSyncExternalStore } from "react";

const listeners = new Set<() => void>();
/** Without local storage, values last until the page is closed. */
const unsaved = new Map<string, string>();

/** A preference that this browser remembers. All its readers see a change at once. */
export function useStored(key: string): [string | null, (value: string) => void] {
  const value = useSyncExternalStore(subscribe, () => readStored(key));
  const set = useCallback((next: string) => store(key, next), [key]);
  return [value, set];
}

export function store(key: string, value: string): void {
  try {
    localStorage.setItem(key, value);
  } catch {
    unsaved.set(key, value);
  }
  listeners.forEach((each) => each());
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function readStored(key: string): string | null {
  try {
    return unsaved.get(key) ?? localStorage.getItem(key);
  } catch {
    return null;
  }
}
