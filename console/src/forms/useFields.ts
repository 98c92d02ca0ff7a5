import { useCallback, useState } from "react";

/** The values of the webhook's form, and a setter for each. Every other form uses `useForm`. */
export function useFields<F extends object>(
  initial: F,
): [F, <K extends keyof F>(name: K) => (value: F[K]) => void] {
  const [fields, setFields] = useState(initial);
  const set = useCallback(
    <K extends keyof F>(name: K) =>
      (value: F[K]) =>
        setFields((before) => ({ ...before, [name]: value })),
    [],
  );
  return [fields, set];
}

/** Puts text where the API takes a number, so that the API refuses it and names the field. */
