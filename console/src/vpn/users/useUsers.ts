import { keepPreviousData, useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useMemo } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { User } from "~/platform/api/types/vpn";
import { useItems, useLive } from "~/platform/live/hooks";
import type { Listed } from "~/platform/live/useList";
import { filterOf, type UserFilter } from "./filter";

/** There may be too many users to stream, so the master is asked again for those on the screen. */
const ASKING = { refetchInterval: 3000, staleTime: 0, gcTime: 0 };

/** Asks again at once after this console has written something, or has reconnected. */
function useRefresh(): void {
  const { opened, written } = useLive();
  const queries = useQueryClient();
  useEffect(() => {
    if (opened + written > 0) {
      void queries.invalidateQueries({ queryKey: ["users"] });
    }
  }, [queries, opened, written]);
}

/**
 * The first users that the master selects and sorts, and how many the search finds in each state.
 */
export function useUsers(
  state: UserFilter,
  search: string,
  sort: string | undefined,
  limit: number,
) {
  const { store } = useLive();
  useRefresh();
  const asked = useQuery({
    ...ASKING,
    queryKey: ["users", "page", state, search, sort, limit],
    queryFn: async ({ signal }) => {
      const filter = filterOf(state, search);
      const [page, found] = await Promise.all([
        call(apiPath("users"), { query: { filter, sort, limit }, signal }),
        call(apiPath("user-counts"), { query: { filter: filterOf("all", search) }, signal }),
      ]);
      // Dialogs and writes find them in the store.
      page.items.forEach((user) => store.put("users", user));
      const counts: Partial<Record<UserFilter, number>> = {
        ...found.states,
        all: found.total,
        online: found.online,
      };
      return { users: page.items, counts, filter, total: counts[state] ?? 0 };
    },
    placeholderData: keepPreviousData,
  });
  const stored = useItems("users").items;
  const page = asked.data;
  const users = useMemo(() => {
    const newest = new Map(stored.map((user) => [user.id, user]));
    return page?.users.map((user) => {
      const known = newest.get(user.id);
      return known !== undefined && known.revision > user.revision ? known : user;
    });
  }, [page, stored]);
  return {
    page: page && users && { ...page, users },
    error: asked.error,
    outdated: asked.isPlaceholderData,
  };
}

/** Keeps one user in the live store. */
export function useUser(id = ""): Listed<User> {
  const { store } = useLive();
  useRefresh();
  const { isSuccess, error } = useQuery({
    ...ASKING,
    queryKey: ["users", "one", id],
    queryFn: async ({ signal }) => {
      const user = await call(apiPath("users/{user}", id), { signal });
      store.put("users", user);
      return user;
    },
    retry: false,
  });
  const { items } = useItems("users");
  if (error !== null && asProblem(error).status === 404) {
    return { items: [], error: null, again: () => {} };
  }
  const known = isSuccess || items.some((user) => user.id === id);
  return { items: known ? items : undefined, error, again: () => {} };
}
