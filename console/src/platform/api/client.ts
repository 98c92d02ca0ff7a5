import { readStored, store } from "~/platform/util/useStored";
import { followReferral } from "./moved";
import type { AnswerOf, BodyOf, Exact, Method, Path, PathFor, QueryOf } from "./operations";
import { type ApiPath, apiPath, withQuery } from "./paths";
import { ApiProblem, problemOf, unreachable } from "./problem";
import type { Plan } from "./types/shared";

interface CallOptions<M = Method, Q = unknown, B = unknown> {
  method?: M;
  query?: Q;
  /** Sent as JSON, unless it is a Blob. */
  body?: B;
  /** Refuse with `revision_mismatch` unless the resource is at this revision. */
  ifMatch?: number;
  /** Makes a write repeatable: the same id is applied at most once. */
  requestId?: string;
  signal?: AbortSignal;
}

interface Observer {
  /** Called for every response: undefined means fresh. */
  stale(seconds: number | undefined): void;
  unauthenticated(): void;
  /** Called after each write that has succeeded. */
  written(): void;
}

/** Unlike a cookie, local storage is hidden from the other ports of this host name. */
const CSRF_KEY = "covey.csrf";
const nobody: Observer = { stale: () => {}, unauthenticated: () => {}, written: () => {} };
let observer: Observer = nobody;

/** Keeps the cookie's counterpart, which only a login returns, for all tabs. */
export function setCsrf(token: string): void {
  store(CSRF_KEY, token);
}

/** Returns the headers that every request to the API needs. */
export function apiHeaders(accept: string): Headers {
  return new Headers({ Accept: accept, "Covey-Csrf": readStored(CSRF_KEY) ?? "" });
}

export function observe(next: Observer | null): void {
  observer = next ?? nobody;
}

/** Shows the user what a write destroys, and returns whether they agree. */
type DataLossPrompt = (losses: readonly string[]) => Promise<boolean>;

let confirmDataLoss: DataLossPrompt | null = null;

/** Sets who asks when the API refuses a write that destroys data. */
export function onDataLoss(prompt: DataLossPrompt | null): void {
  confirmDataLoss = prompt;
}

/** Requires the method unless it is GET, and the body if the operation takes one. */
type Options<P extends Path, M extends Method, B> = CallOptions<M, QueryOf<P, M>, B> &
  (M extends "GET" ? unknown : { method: M }) &
  (undefined extends BodyOf<P, M> ? unknown : { body: unknown });

/** One request. Throws {@link ApiProblem} for everything that is not a good answer. */
export function call<
  P extends PathFor<M>,
  M extends Method = "GET",
  B extends BodyOf<P, M> = BodyOf<P, M>,
>(path: ApiPath<P>, options?: Options<P, M, Exact<B, BodyOf<P, M>>>): Promise<AnswerOf<P, M>> {
  return callUnchecked(path, options);
}

/** A write for `useAction`, whose input is the request's body. */
export function sender<M extends Method, P extends PathFor<M>>(
  method: M,
  path: ApiPath<P>,
  query?: QueryOf<P, M>,
): (body: BodyOf<P, M>, requestId: string) => Promise<AnswerOf<P, M>> {
  return (body, requestId) => callUnchecked(path, { method, query, body, requestId });
}

/** Asks what a removal would do. Changes nothing. */
export function planRemoval<P extends PathFor<"DELETE">>(
  path: ApiPath<P>,
  query: QueryOf<P, "DELETE"> | undefined,
  signal: AbortSignal,
): Promise<Plan> {
  return callUnchecked(path, {
    method: "DELETE",
    query: Object.assign({}, query, { plan: true }),
    signal,
  });
}

/**
 * `call` for a function that is generic in its path, where the compiler cannot look the operation
 * up. That function's own signature must tie the query, the body and the answer to the path.
 */
export async function callUnchecked<T>(path: ApiPath<Path>, options: CallOptions = {}): Promise<T> {
  const response = await send(path, options);
  const body = await bodyOf(response);
  if (!response.ok) {
    const problem = problemOf(response.status, body);
    if (problem.code === "destroys_data") {
      if (!(await confirmDataLoss?.(problem.texts("destroys")))) {
        throw new ApiProblem(
          problem.status,
          problem.code,
          "Nothing was changed. The data is kept.",
        );
      }
      const query = Object.assign({}, options.query, { destroyData: true });
      return callUnchecked(path, { ...options, query });
    }
    followReferral(problem.status, problem.extra);
    // There it means a wrong password, not an ended session.
    if (problem.code === "unauthenticated" && !path.startsWith(apiPath("/v1/session"))) {
      observer.unauthenticated();
    }
    throw problem;
  }
  observer.stale(staleOf(response.headers));
  const planned = Object.entries(options.query ?? {}).some(
    ([name, value]) => name === "plan" && value,
  );
  if ((options.method ?? "GET") !== "GET" && !planned) {
    observer.written();
  }
  return body as T;
}

/** A write that answers with an event stream, which the caller reads. */
export async function openStream<P extends PathFor<"POST", ReadableStream>>(
  path: ApiPath<P>,
  body: BodyOf<P, "POST">,
  signal: AbortSignal,
): Promise<ReadableStream<Uint8Array>> {
  const response = await send(path, { method: "POST", body, signal }, "text/event-stream");
  if (!response.ok || response.body === null) {
    throw problemOf(response.status, await bodyOf(response));
  }
  return response.body;
}

/** Returns an SVG image of the API as a data URL, because an `img` element sends no headers. */
export async function svgUrl(url: string, signal: AbortSignal): Promise<string> {
  const response = await send(url, { signal }, "image/svg+xml");
  if (!response.ok) {
    throw problemOf(response.status, await bodyOf(response));
  }
  return `data:image/svg+xml,${encodeURIComponent(await response.text())}`;
}

export function staleOf(headers: Headers): number | undefined {
  const text = headers.get("Covey-Stale-Seconds");
  if (text === null) {
    return undefined;
  }
  const seconds = Number(text);
  return Number.isFinite(seconds) && seconds >= 0 ? seconds : 0;
}

export function newRequestId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return Array.from(bytes, (b) => b.toString(16).padStart(2, "0")).join("");
}

async function send(
  path: string,
  options: CallOptions,
  accept = "application/json",
): Promise<Response> {
  const method = options.method ?? "GET";
  const headers = apiHeaders(accept);
  if (method !== "GET") {
    headers.set("Request-Id", options.requestId ?? newRequestId());
  }
  if (options.ifMatch !== undefined) {
    headers.set("If-Match", `"${options.ifMatch}"`);
  }
  const { body } = options;
  if (body !== undefined) {
    headers.set(
      "Content-Type",
      body instanceof Blob ? "application/octet-stream" : "application/json",
    );
  }
  try {
    return await fetch(withQuery(path, options.query), {
      method,
      headers,
      body: body === undefined ? null : body instanceof Blob ? body : JSON.stringify(body),
      credentials: "same-origin",
      signal: options.signal ?? null,
    });
  } catch (error) {
    if (error instanceof DOMException && error.name === "AbortError") {
      throw error;
    }
    throw unreachable();
  }
}

async function bodyOf(response: Response): Promise<unknown> {
  const text = await response.text();
  if (text === "") {
    return undefined;
  }
  try {
    return JSON.parse(text) as unknown;
  } catch {
    if (response.ok) {
      throw new ApiProblem(response.status, "unreadable", "The answer is not JSON.");
    }
    return undefined;
  }
}
