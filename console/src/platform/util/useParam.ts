import { useCallback } from "react";
import { useSearchParams } from "react-router";

/** Keeps state in a query parameter, so that it survives links, history and reloads. */
export function useParam(
  name: string,
  options: { replace?: boolean } = {},
): [string | null, (value: string | null) => void] {
  const [params, setParams] = useSearchParams();
  const replace = options.replace ?? false;
  const set = useCallback(
    (value: string | null) => {
      // Read the URL itself: the last render may not include an earlier change yet.
      const next = new URLSearchParams(window.location.search);
      // Navigating would return to the caller's page, which may be gone when a request ends.
      if ((next.get(name) ?? "") === (value ?? "")) {
        return;
      }
      if (value === null || value === "") {
        next.delete(name);
      } else {
        next.set(name, value);
      }
      setParams(next, { replace });
    },
    [name, replace, setParams],
  );
  return [params.get(name), set];
}
