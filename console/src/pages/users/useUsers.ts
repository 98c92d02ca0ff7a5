import { keepPreviousData, useInfiniteQuery } from "@tanstack/react-query";
import { useEffect, useMemo } from "react";
import { call } from "~/api/client";
import { paths } from "~/api/paths";
import type { Page } from "~/api/types/shared";
import type { User } from "~/api/types/vpn";
import { useItems, useLive } from "~/live/hooks";
import { useUsersStream } from "~/live/useUsersStream";

/** Up to this many users are all streamed. Beyond it, they are fetched page by page. */
const MOST_FOLLOWED = 2000;
const PAGE = 100;

export interface Users {
  items: readonly User[];
  synced: boolean;
  error: Error | null;
  /** The number of users. Counts, filters and sorting work only if all of them are loaded. */
  total: number;
  whole: boolean;
  /** Fetches the next page; undefined when there is none. */
  more: (() => void) | undefined;
  busy: boolean;
}

/** The users that match a search. With many users, the server does the search. */
export function useUsers(sought: string, onSignedOut: () => void): Users {
  const self = useItems("clusters").items.find((c) => c.self);
  const total = self?.counts?.users;
  const whole = total !== undefined && total <= MOST_FOLLOWED;
  const pages = usePages(sought, total !== undefined && !whole);
  useUsersStream(whole, onSignedOut);
  const followed = useItems("users");
  const items = useMemo(() => {
    if (whole) {
      return followed.items;
    }
    const known = new Map(followed.items.map((user) => [user.id, user]));
    return pages.ids.map((id) => known.get(id)).filter((user) => user !== undefined);
  }, [whole, followed.items, pages.ids]);
  return {
    items,
    synced: whole ? followed.synced : pages.synced,
    error: whole ? null : pages.error,
    total: total ?? 0,
    whole,
    more: whole ? undefined : pages.more,
    busy: pages.busy,
  };
}

/** Fetches pages of users and adds them to the live store, where dialogs and writes find them. */
function usePages(sought: string, enabled: boolean) {
  const { store, opened } = useLive();
  const asked = useInfiniteQuery({
    queryKey: ["users", sought, opened],
    queryFn: ({ pageParam, signal }) =>
      call<Page<User>>(paths.usersPage(sought, PAGE, pageParam), { signal }),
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
