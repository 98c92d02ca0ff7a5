import { warn } from "~/platform/ui/toasts";
import { useQuery, useQueryClient } from "@tanstack/react-query";
import { Suspense, lazy, useCallback, useMemo } from "react";
import { call, setCsrf } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { ApiProblem, asProblem } from "~/platform/api/problem";
import type { Session } from "~/platform/api/types/work";
import { LiveProvider } from "~/platform/live/LiveProvider";
import { LogIn } from "~/cluster/login/LogIn";
import { NoAnswer } from "~/cluster/login/NoAnswer";
import { SessionContext } from "~/platform/session/session";
import { Shell } from "./Shell";

// These two are rare, and they need the form library.
const ChangePassword = lazy(() => import("~/cluster/login/ChangePassword"));
const SetUpTotp = lazy(() => import("~/cluster/login/SetUpTotp"));

const KEY = ["session"];
const ROLE_CHECK_MILLIS = 10_000;

/** Shows the login page, the forced password change or the console, depending on the session. */
export function Gate() {
  const queries = useQueryClient();
  const asked = useQuery({
    queryKey: KEY,
    queryFn: currentSession,
    staleTime: Infinity,
    // Another administrator can change the role.
    refetchInterval: ({ state }) => (state.data ? ROLE_CHECK_MILLIS : false),
  });
  const begun = useCallback(
    (session: Session) => {
      setCsrf(session.csrf);
      queries.setQueryData(KEY, session);
    },
    [queries],
  );
  const ended = useCallback(() => {
    queries.setQueryData(KEY, null);
    queries.removeQueries({ predicate: (query) => query.queryKey[0] !== KEY[0] });
  }, [queries]);
  const refresh = useCallback(() => void queries.invalidateQueries({ queryKey: KEY }), [queries]);
  const session = asked.data;
  const hold = useMemo(
    () => (session ? { session, ended, refresh } : null),
    [session, ended, refresh],
  );

  function logOut() {
    call(apiPath("/v1/session"), { method: "DELETE" }).then(ended, (error: unknown) =>
      warn("You are still logged in", asProblem(error).detail),
    );
  }

  if (asked.isPending) {
    return null;
  }
  if (asked.isError && session === undefined) {
    return <NoAnswer problem={asked.error} onRetry={() => void asked.refetch()} />;
  }
  if (hold === null) {
    return <LogIn onDone={begun} />;
  }
  if (hold.session.mustChangePassword) {
    return (
      <Suspense>
        <ChangePassword session={hold.session} onDone={begun} onCancel={logOut} />
      </Suspense>
    );
  }
  if (hold.session.mustSetUpTotp) {
    return (
      <Suspense>
        <SetUpTotp onDone={refresh} onCancel={logOut} />
      </Suspense>
    );
  }
  return (
    <SessionContext value={hold}>
      <LiveProvider onSignedOut={ended}>
        <Shell />
      </LiveProvider>
    </SessionContext>
  );
}

async function currentSession(): Promise<Session | null> {
  try {
    return await call(apiPath("/v1/session"));
  } catch (error) {
    if (error instanceof ApiProblem && error.code === "unauthenticated") {
      return null;
    }
    throw error;
  }
}
