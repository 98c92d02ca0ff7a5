import { createContext, useContext } from "react";
import type { Session } from "~/platform/api/types/work";

export interface SessionHold {
  session: Session;
  /** Clears the local session after it has ended on the server. */
  ended: () => void;
  /** Reads the session again after the account has changed. */
  refresh: () => void;
}

export const SessionContext = createContext<SessionHold | null>(null);

export function useSession(): SessionHold {
  const hold = useContext(SessionContext);
  if (hold === null) {
    throw new Error("useSession needs a signed-in page around it.");
  }
  return hold;
}
