import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useSyncExternalStore } from "react";

interface Draft {
  text: string;
  /** The digest or the id of the version that the edit started from. */
  digest: string;
}

/** Holds unsaved text in the query cache, so that it survives a visit to another file or page. */
export function useDraft(path: string): [Draft | undefined, (draft: Draft | undefined) => void] {
  const queries = useQueryClient();
  const queryKey = ["config-draft", path];
  const draft = useSyncExternalStore(
    (changed) => queries.getQueryCache().subscribe(changed),
    () => queries.getQueryData<Draft | null>(queryKey) ?? undefined,
  );
  useEffect(() => {
    const warn = (event: Event) => draft && event.preventDefault();
    window.addEventListener("beforeunload", warn);
    return () => window.removeEventListener("beforeunload", warn);
  }, [draft]);
  function setDraft(next: Draft | undefined) {
    queries.setQueryDefaults(queryKey, { gcTime: Infinity });
    queries.setQueryData(queryKey, next ?? null);
  }
  return [draft, setDraft];
}
