import type { Path, PathFor, QueryOf } from "./operations";

/**
 * The linked cluster that these pages are about, asked through this console: all of them are below
 * `/fleet/ID` then. Undefined for the console's own cluster.
 */
export const linked = /^\/fleet\/([a-z0-9-]+)/.exec(globalThis.location?.pathname ?? "")?.[1];

/** Where the pages of a linked cluster are. */
export const pagesOf = (id: string) => `/fleet/${id}`;

/** Where the pages of the cluster itself are. */
export const SELF = "/clusters/self";

const OWN = "/v1/clusters/self";
const self = linked === undefined ? OWN : `/v1/clusters/linked/${linked}`;

/** A path with its parameters filled in. Its type remembers the template, which types the call. */
export type ApiPath<P extends Path> = string & { readonly template: P };

type Parts<P> = P extends `${string}}${infer Rest}` ? [string, ...Parts<Rest>] : [];

/**
 * Fills in a template of the OpenAPI document, in the order of its parameters. A template without a
 * leading slash is relative to the cluster that the page shows, which may be a linked one.
 */
export function apiPath<P extends Path>(template: P, ...parts: Parts<P>): ApiPath<P> {
  const values = parts.values();
  const path = template.replaceAll(/\{\w+\}/g, () => encodeURIComponent(values.next().value ?? ""));
  return (path === OWN ? self : path.startsWith("/") ? path : `${self}/${path}`) as ApiPath<P>;
}

/** The path of a linked or elastic cluster. The API ignores the name, since the id decides. */
export const clusterPath = (id: string) => apiPath("/v1/clusters/{name}/{id}", "linked", id);

/** The URL of a read that does not go through `call`: an event stream or an image. */
export function urlOf<P extends PathFor<"GET">>(
  path: ApiPath<P>,
  query: QueryOf<P, "GET">,
): string {
  return withQuery(path, query);
}

/** Appends the parameters that are defined. Commas stay readable. */
export function withQuery(path: string, query: unknown): string {
  const pairs = Object.entries(query ?? {})
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}=${encodeURIComponent(String(value)).replaceAll("%2C", ",")}`);
  return pairs.length === 0 ? path : `${path}?${pairs.join("&")}`;
}

export const ELASTIC_PAGE = "/elastic";

export const PROJECTS_PAGE = "/projects";
