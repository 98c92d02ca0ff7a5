import { useCallback, useRef, useState } from "react";
import { newRequestId } from "~/platform/api/client";
import type { Exact } from "~/platform/api/operations";
import { type ApiProblem, asProblem } from "~/platform/api/problem";

export interface Action<I> {
  run<T extends I>(input: Exact<T, I>): Promise<boolean>;
  /** Retries with the same request id, which is safe if the first outcome is unknown. */
  again(): Promise<boolean>;
  busy: boolean;
  problem: ApiProblem | undefined;
  clear(): void;
  /** For edits: sends the same fields although somebody else has changed the resource. */
  overwrite?(): void;
}

/**
 * Runs a write and tracks its state. Each action gets one request id. Only an attempt with an
 * unknown outcome may be retried, with the same id, so that the server applies it once.
 */
export function useAction<I, O>(
  send: (input: I, requestId: string) => Promise<O>,
  onDone?: (output: O, input: I) => void,
): Action<I> {
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<ApiProblem | undefined>(undefined);
  const last = useRef<{ input: I; requestId: string } | null>(null);

  const attempt = useCallback(
    async (input: I, requestId: string, earlier?: ApiProblem) => {
      last.current = { input, requestId };
      setBusy(true);
      setProblem(undefined);
      try {
        const output = await send(input, requestId);
        onDone?.(output, input);
        return true;
      } catch (error) {
        const found = asProblem(error);
        // "Nothing was done" holds for this attempt, but not for one that got no answer.
        setProblem(found.code === "unavailable" && earlier?.outcomeUnknown ? earlier : found);
        return false;
      } finally {
        setBusy(false);
      }
    },
    [send, onDone],
  );

  return {
    run: useCallback((input: I) => attempt(input, newRequestId()), [attempt]),
    again: useCallback(
      () =>
        last.current === null
          ? Promise.resolve(false)
          : attempt(last.current.input, last.current.requestId, problem),
      [attempt, problem],
    ),
    busy,
    problem,
    clear: useCallback(() => setProblem(undefined), []),
  };
}

/** The error text for a wrong current password. The session itself is still valid. */
export function wrongPassword(problem: ApiProblem | undefined): string | undefined {
  return problem?.code === "unauthenticated" ? "This is not your current password." : undefined;
}

/** The problem's text when it is about that field. The field's label stands for its API name. */
export function fieldError(problem: ApiProblem | undefined, field: string): string | undefined {
  if (problem?.field !== field) {
    return undefined;
  }
  const reason = problem.text("reason");
  return reason === undefined ? problem.detail : `This field ${reason}`;
}
