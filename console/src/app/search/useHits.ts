import { keepPreviousData, useQueries, useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import { call } from "~/platform/api/client";
import { PROJECTS_PAGE, SELF, apiPath, linked, pagesOf } from "~/platform/api/paths";
import { useItems } from "~/platform/live/hooks";
import { SECTIONS } from "~/app/products";
import { useSettled } from "~/platform/util/useSettled";
import { CLUSTER, FLEET, SALES, SETTINGS, SETTINGS_TABS } from "../nav";
import { useSession } from "~/platform/session/session";
import { type Hit, MOST_OF_A_KIND, bestOf } from "./hits";

const SETTLED_MILLIS = 150;

/**
 * What matches the query, or the pages while it is empty. Everything comes from the API with the
 * viewer's own session, so the search finds only what they may read.
 */
export function useHits(query: string): { hits: Hit[]; busy: boolean; failed: boolean } {
  const reseller = useSession().session.reseller !== undefined;
  const text = query.trim();
  const streamed = useStreamedHits();
  const users = useUserHits(text);
  const lists = useQueries({
    queries: SECTIONS.filter((section) => !reseller || section.reseller)
      .flatMap(({ to, search }) => (search ? [{ to, ...search }] : []))
      .map(({ to, kind, path }) => ({
        queryKey: ["search", path],
        queryFn: async ({ signal }: { signal: AbortSignal }): Promise<Hit[]> => {
          const { items } = await call(apiPath(path), { signal });
          return items.map(({ id, name }) => ({ kind, id, name, to: `${to}/${id}` }));
        },
        gcTime: 0,
      })),
  });
  const pages = pageHits(reseller);
  if (text === "") {
    return { hits: pages.filter(({ kind }) => kind === "Page"), busy: false, failed: false };
  }
  const known = [
    ...pages,
    ...(reseller ? [] : streamed),
    ...lists.flatMap((list) => list.data ?? []),
  ];
  return {
    // Users arrive last and come last, so that nothing moves under the cursor.
    hits: [...bestOf(known, text), ...users.hits],
    busy: users.busy || lists.some((list) => list.isPending),
    failed: users.failed || lists.some((list) => list.isError),
  };
}

function pageHits(reseller: boolean): Hit[] {
  const pages = reseller ? SALES : [...(linked === undefined ? [FLEET] : []), ...CLUSTER];
  const as = (kind: string) => (each: { to: string; label: string; topics?: string }) => ({
    topics: each.topics,
    kind,
    id: each.to,
    name: each.label,
    to: each.to,
  });
  return [
    ...[...pages, SETTINGS].map(as("Page")),
    ...(reseller ? [] : SETTINGS_TABS).map(as("Settings")),
  ];
}

/** The master searches the users and returns one short page, however many there are. */
function useUserHits(text: string) {
  const settled = useSettled(text, SETTLED_MILLIS);
  const asked = useQuery({
    queryKey: ["search", "users", settled],
    queryFn: ({ signal }) =>
      call(apiPath("users"), { query: { q: settled, limit: MOST_OF_A_KIND }, signal }),
    enabled: settled !== "",
    placeholderData: keepPreviousData,
    gcTime: 0,
  });
  const busy = settled !== text || asked.isFetching;
  const page = (search: string) => `${SELF}/users?q=${encodeURIComponent(search)}`;
  const found = (asked.data?.items ?? []).map(({ id, name }): Hit => ({
    kind: "User",
    id,
    name,
    to: `${SELF}/users/${id}`,
  }));
  const more = { kind: "Page", id: "more", name: `All users with “${text}”`, to: page(text) };
  // The last answer may be for an earlier text.
  const hits = [...bestOf(found, text), ...(asked.data?.continue && !busy ? [more] : [])];
  return { hits, busy, failed: asked.isError };
}

function useStreamedHits(): Hit[] {
  const clusters = useItems("clusters").items;
  const nodes = useItems("nodes").items;
  const inbounds = useItems("inbounds").items;
  const routes = useItems("routes").items;
  const projects = useItems("projects").items;
  const instances = useItems("instances").items;
  const volumes = useItems("volumes").items;
  const domains = useItems("domains").items;
  const images = useItems("images").items;
  const flavors = useItems("flavors").items;
  return useMemo(
    () => [
      ...hitsOf("Node", nodes, (n) => ({
        to: `${SELF}?inspect=node/${n.id}`,
        detail: `${n.zone} ${n.publicAddress}`,
      })),
      ...hitsOf("Inbound", inbounds, (i) => ({
        to: `${SELF}?inspect=inbound/${i.id}`,
        detail: `${i.nodeName}:${i.port}`,
      })),
      ...hitsOf("Route", routes, (r) => ({ to: `${SELF}?inspect=route/${r.id}` })),
      ...hitsOf("Project", projects, (p) => ({ to: `${PROJECTS_PAGE}/${p.id}` })),
      ...hitsOf(
        "Cluster",
        clusters.filter((c) => !c.self && linked === undefined),
        (c) =>
          c.link === undefined
            ? { to: `/elastic/${c.id}` }
            : { to: `${pagesOf(c.id)}${SELF}`, linked: true },
      ),
      ...hitsOf("Instance", instances, (i) => ({
        to: `${SELF}/instances/${i.id}`,
        detail: `${i.status.nodeName} ${i.address}`,
      })),
      ...hitsOf("Volume", volumes, (v) => ({ to: `${SELF}/volumes/${v.id}` })),
      ...hitsOf(
        "Domain",
        domains.filter((d) => d.instance !== "" || linked === undefined),
        (d) => ({
          to:
            d.instance === ""
              ? `/elastic/${d.cluster}?tab=domains`
              : `${SELF}/instances/${d.instance}`,
        }),
      ),
      ...hitsOf("Image", images, (i) => ({ to: `${SELF}/images/${i.id}` })),
      ...hitsOf("Flavor", flavors, (f) => ({ to: `${SELF}/flavors/${f.id}` })),
    ],
    [clusters, nodes, inbounds, routes, projects, instances, volumes, domains, images, flavors],
  );
}

function hitsOf<T extends { id: string; name: string }>(
  kind: string,
  items: readonly T[],
  rest: (item: T) => Pick<Hit, "to" | "detail" | "linked">,
): Hit[] {
  return items.map((item) => ({ kind, id: item.id, name: item.name, ...rest(item) }));
}
