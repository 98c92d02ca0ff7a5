import { keepPreviousData, useInfiniteQuery } from "@tanstack/react-query";
import { useEffect, useMemo } from "react";
import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { User } from "~/platform/api/types/vpn";
import { useSession } from "~/platform/session/session";
import { useItems, useLive } from "~/platform/live/hooks";
import { useUsersStream } from "./useUsersStream";

/** Up to this many users are all streamed. Beyond it, they are fetched page by page. */
const MOST_FOLLOWED = 2000;
const PAGE = 100;

export interface Users {
  items: readonly User[];
  synced: boolean;
  error: Error | null;
  /** How many there are; counts, filters and sorting by column need `allLoaded`. */
  total: number;
  allLoaded: boolean;
  /** Fetches the next page; undefined when there is none. */
  more: (() => void) | undefined;
  busy: boolean;
}

/** How many users there are, and whether they are few enough to be streamed. */
export function useUserCount() {
  const self = useItems("clusters").items.find((c) => c.self);
  const total = useSession().session.reseller?.owned.users ?? self?.counts?.users;
  return { total, allLoaded: total !== undefined && total <= MOST_FOLLOWED };
}

/** The users that match a search. With many users, the server does the search. */
export function useUsers(searchText: string, onSignedOut: () => void): Users {
  const { total, allLoaded } = useUserCount();
  const pages = usePages(searchText, total !== undefined && !allLoaded);
  useUsersStream(allLoaded, onSignedOut);
  const followed = useItems("users");
  const items = useMemo(() => {
    if (allLoaded) {
      return followed.items;
    }
    const known = new Map(followed.items.map((user) => [user.id, user]));
    return pages.ids.map((id) => known.get(id)).filter((user) => user !== undefined);
  }, [allLoaded, followed.items, pages.ids]);
  return {
    items,
    synced: allLoaded ? followed.synced : pages.synced,
    error: allLoaded ? null : pages.error,
    total: total ?? 0,
    allLoaded,
    more: allLoaded ? undefined : pages.more,
    busy: pages.busy,
  };
}

/** Fetches pages of users and adds them to the live store, where dialogs and writes find them. */
function usePages(searchText: string, enabled: boolean) {
  const { store, opened } = useLive();
  const asked = useInfiniteQuery({
    queryKey: ["users", searchText, opened],
    queryFn: ({ pageParam, signal }) =>
      call(apiPath("users"), {
        query: { limit: PAGE, q: searchText, continue: pageParam || undefined },
        signal,
      }),
    initialPageParam: "",
    getNextPageParam: (page) => page.continue || undefined,
    placeholderData: keepPreviousData,
    enabled,
  });
  const pages = asked.data?.pages;
  const ids = useMemo(() => (pages ?? []).flatMap((p) => p.items.map((u) => u.id)), [pages]);
  useEffect(() => {
    pages?.forEach((page) => page.items.forEach((user) => store.put("users", user)));
  }, [pages, store]);
  const { fetchNextPage } = asked;
  return {
    ids,
    synced: asked.isSuccess,
    error: asked.error,
    busy: asked.isFetching,
    more: asked.hasNextPage ? () => void fetchNextPage() : undefined,
  };
}
