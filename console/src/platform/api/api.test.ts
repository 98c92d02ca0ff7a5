import { afterEach, describe, expect, it, vi } from "vitest";
import { call, newRequestId, observe, sender, setCsrf, staleOf } from "./client";
import { apiPath, clusterPath, urlOf } from "./paths";
import { ApiProblem, problemOf } from "./problem";

const user = apiPath("users/{user}", "u");

afterEach(() => {
  vi.unstubAllGlobals();
  observe(null);
});

function respondWith(response: () => Response | Promise<Response>) {
  const asked: { path: string; init: RequestInit & { headers: Headers } }[] = [];
  vi.stubGlobal("fetch", (path: string, init: RequestInit & { headers: Headers }) => {
    asked.push({ path, init });
    return Promise.resolve().then(response);
  });
  return asked;
}

describe("a call", () => {
  it("sends the session's counterpart always, and a request id with writes only", async () => {
    const asked = respondWith(() => Response.json({}));
    setCsrf("token");
    await call(user);
    await call(user, { method: "PATCH", body: { note: "a" }, ifMatch: 42, requestId: "r" });
    expect(asked[0]?.init.headers.get("Covey-Csrf")).toBe("token");
    expect(asked[0]?.init.headers.get("Request-Id")).toBeNull();
    const write = asked[1]?.init.headers;
    expect([write?.get("Covey-Csrf"), write?.get("Request-Id"), write?.get("If-Match")]).toEqual([
      "token",
      "r",
      '"42"',
    ]);
  });

  it("throws the API's refusal with its code and field", async () => {
    respondWith(() =>
      Response.json({ code: "invalid", detail: "No.", field: "name" }, { status: 400 }),
    );
    const problem = await call(user).catch((e: unknown) => e);
    expect(problem).toBeInstanceOf(ApiProblem);
    expect(problem).toMatchObject({ code: "invalid", field: "name", detail: "No.", status: 400 });
  });

  it("knows that the outcome is unknown when no answer comes", async () => {
    respondWith(() => Promise.reject(new TypeError("network")));
    const problem = (await call(user, { method: "DELETE" }).catch((e: unknown) => e)) as ApiProblem;
    expect(problem.outcomeUnknown).toBe(true);
  });

  it("tells that reads are stale, and that they are fresh again", async () => {
    const seen: (number | undefined)[] = [];
    observe({ stale: (s) => seen.push(s), unauthenticated: () => {}, written: () => {} });
    respondWith(() => Response.json({}, { headers: { "Covey-Stale-Seconds": "12" } }));
    await call(user);
    respondWith(() => Response.json({}));
    await call(user);
    expect(seen).toEqual([12, undefined]);
    expect(staleOf(new Headers({ "Covey-Stale-Seconds": "soon" }))).toBe(0);
  });

  it("takes an answer that is not the API's for what it is", () => {
    expect(problemOf(502, undefined).code).toBe("unreadable");
    expect(problemOf(502, "<html>").code).toBe("unreadable");
  });
});

it("request ids do not repeat", () => {
  expect(new Set(Array.from({ length: 500 }, newRequestId)).size).toBe(500);
});

describe("a path", () => {
  it("is below the page's cluster unless it is absolute, and escapes its parameters", () => {
    expect(apiPath("volumes/{volume}/snapshots/{snapshot}:rollback", "a b/c", "$&")).toBe(
      "/v1/clusters/self/volumes/a%20b%2Fc/snapshots/%24%26:rollback",
    );
    expect(apiPath("/v1/clusters/self")).toBe("/v1/clusters/self");
    expect(clusterPath("c1")).toBe("/v1/clusters/linked/c1");
  });

  it("takes the query parameters that are defined", () => {
    expect(urlOf(apiPath("/v1/audit"), { q: "a&b,c", limit: 0, continue: undefined })).toBe(
      "/v1/audit?q=a%26b,c&limit=0",
    );
    expect(urlOf(apiPath("/v1/audit"), {})).toBe("/v1/audit");
  });
});

/** Never called: `npm run typecheck` fails if one of these mistakes compiles. */
export async function mistakes() {
  const extra = { note: "a", colour: "red" };
  // @ts-expect-error: unknown path
  apiPath("user");
  // @ts-expect-error: missing path parameter
  apiPath("users/{user}");
  // @ts-expect-error: unknown method
  sender("PUT", user);
  // @ts-expect-error: unknown method, here the default
  await call(apiPath("mail"));
  // @ts-expect-error: unknown query parameter
  await call(user, { method: "DELETE", query: { force: true } });
  // @ts-expect-error: missing body
  await call(user, { method: "PATCH" });
  // @ts-expect-error: body where the operation takes none
  await call(user, { method: "DELETE", body: {} });
  // @ts-expect-error: wrong type of a field
  await call(user, { method: "PATCH", body: { note: 1 } });
  // @ts-expect-error: unknown field, also outside an object literal
  await call(user, { method: "PATCH", body: extra });
  // @ts-expect-error: unknown field of the answer
  return (await call(user)).colour;
}
