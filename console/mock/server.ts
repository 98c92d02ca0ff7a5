import type { Incoming, Outgoing } from "./http.ts";
import { Refusal, type Reply } from "./answers.ts";
import { control } from "./control.ts";
import { endSession, sessionOf, startSession } from "./session.ts";
import { checkAnswer, checkRequest } from "./contract.ts";
import { find } from "./routes.ts";
import { shownOf, textOf } from "./shown.ts";
import { seed } from "./seed/index.ts";
import { tick, warm } from "./ticker.ts";
import { watch } from "./watch.ts";
import type { World } from "./world.ts";

const SELF = "/v1/clusters/self";
const worlds = new Map<string, World>();

/** Handles an API request. Returns false for other paths. */
export async function answer(req: Incoming, res: Outgoing): Promise<boolean> {
  const url = new URL(req.url ?? "/", "http://mock");
  if (!url.pathname.startsWith("/v1/") && url.pathname !== "/mock") {
    return false;
  }
  const world = worldOf(req);
  const body = await bodyOf(req);
  if (url.pathname === "/mock") {
    if (req.method === "DELETE") {
      end(world);
    } else {
      control(world, body);
    }
    reply(res, world, { status: 200, body: { broken: world.broken } });
    return true;
  }
  try {
    handle(world, url, body, req, res);
  } catch (error) {
    reply(res, world, refused(error));
  }
  return true;
}

function handle(
  world: World,
  url: URL,
  body: Record<string, unknown>,
  req: Incoming,
  res: Outgoing,
): void {
  const method = req.method ?? "GET";
  injectFault(world, method, url.pathname);
  if (url.pathname === "/v1/session" && method === "POST") {
    return startSession(world, body, (r) => reply(res, world, r));
  }
  const session = sessionOf(world, req);
  const at = aboutOf(world, url);
  if (url.pathname === "/v1/session") {
    const answered =
      method === "DELETE" ? endSession(world, session) : { status: 200, body: session.shown };
    return reply(res, world, answered);
  }
  if (url.pathname === `${SELF}/watch`) {
    // A linked cluster's event stream is served here too.
    if (world.bends.noStreams) {
      throw new Refusal(503, "unavailable", "There is no quorum: too few masters answer.");
    }
    return watch(at, (url.searchParams.get("kinds") ?? "").split(","), req, res);
  }
  if (method !== "GET") {
    checkWrite(world, session, req);
  }
  reply(
    res,
    world,
    once(world, req, () => call(at, url, method, body, session.name, req)),
  );
}

function call(
  world: World,
  url: URL,
  method: string,
  body: Record<string, unknown>,
  actor: string,
  req: Incoming,
): Reply {
  const found = find(method, url.pathname);
  if (found === undefined) {
    throw new Refusal(404, "not_found", `There is no ${method} ${url.pathname}.`);
  }
  checkRequest(method, url.pathname, body, Object.keys(body).length > 0);
  const match = /\d+/.exec(String(req.headers["if-match"] ?? ""));
  const ifMatch = match === null ? undefined : Number(match[0]);
  const query = url.searchParams;
  const answered = found.handler({ world, body, query, actor, ifMatch }, ...found.parts);
  if (typeof answered.body !== "string") {
    checkAnswer(method, url.pathname, answered.status, shownOf(answered.body));
  }
  return answered;
}

/** A repeated request id gets the same response and is applied once. */
function once(world: World, req: Incoming, run: () => Reply): Reply {
  const id = req.headers["request-id"];
  if (typeof id !== "string") {
    return run();
  }
  const before = world.done.get(id) as Reply | undefined;
  const now = before ?? run();
  world.done.set(id, { body: undefined, ...now });
  return now;
}

function checkWrite(world: World, session: { role: string; csrf: string }, req: Incoming): void {
  if (req.headers["covey-csrf"] !== session.csrf) {
    throw new Refusal(
      403,
      "csrf",
      "The header Covey-Csrf is missing or belongs to another session.",
    );
  }
  if (session.role === "viewer" && req.url !== "/v1/session:password") {
    throw new Refusal(403, "forbidden", "You are a viewer, with read-only access.");
  }
  if (world.bends.staleSeconds !== null) {
    throw new Refusal(
      503,
      "unavailable",
      "There is no quorum: too few masters answer. Start the others.",
    );
  }
}

function injectFault(world: World, method: string, path: string): void {
  const fault = world.bends.faults.find(
    (f) => f.times > 0 && f.method === method && path.startsWith(f.path),
  );
  if (fault !== undefined) {
    fault.times -= 1;
    const { code, detail, ...more } = fault.problem;
    throw new Refusal(fault.status, String(code), String(detail), more);
  }
}

function reply(res: Outgoing, world: World, { status, body, headers }: Reply): void {
  const stale = world.bends.staleSeconds;
  const text = typeof body === "string" ? body : textOf(body);
  res.writeHead(status, {
    "Content-Type": status >= 400 ? "application/problem+json" : "application/json",
    "Cache-Control": "no-store",
    ...(stale === null ? {} : { "Covey-Stale-Seconds": String(stale) }),
    ...headers,
  });
  res.end(text);
}

function refused(error: unknown): Reply {
  if (error instanceof Refusal) {
    const { status, code, message, more } = error;
    return {
      status,
      body: { type: `urn:covey:${code}`, title: code, status, code, detail: message, ...more },
    };
  }
  return { status: 500, body: { code: "internal", status: 500, detail: String(error) } };
}

/** Returns the world that a path addresses. Each linked cluster has its own. */
function aboutOf(world: World, url: URL): World {
  const match = /^\/v1\/clusters\/linked\/([^/]+)(\/.+)$/.exec(url.pathname);
  const [, id = "", rest = ""] = match ?? [];
  const row = world.find("clusters", id);
  if (row?.["link"] === undefined) {
    return world;
  }
  url.pathname = SELF + rest;
  const linked = worldNamed(`linked-${world.name}-${row.name}`);
  const [self] = linked.rows("clusters");
  if (self !== undefined && self.name !== row.name) {
    linked.update("clusters", self, { name: row.name });
  }
  return linked;
}

function worldOf(req: Incoming): World {
  return worldNamed(/covey_mock=([\w-]+)/.exec(req.headers.cookie ?? "")?.[1] ?? "usual");
}

function worldNamed(name: string): World {
  const known = worlds.get(name);
  if (known !== undefined) {
    return known;
  }
  const world = seed(name, () => new Date());
  worlds.set(name, world);
  warm(world);
  world.timers.add(setInterval(() => !world.bends.frozen && tick(world, new Date()), 1000).unref());
  return world;
}

/** `DELETE /mock` stops and forgets a world and those of its linked clusters. */
function end(world: World): void {
  for (const each of worlds.values()) {
    if (each === world || each.name.startsWith(`linked-${world.name}-`)) {
      each.stop();
      worlds.delete(each.name);
    }
  }
}

async function bodyOf(req: Incoming): Promise<Record<string, unknown>> {
  let text = "";
  for await (const piece of req) {
    text += String(piece);
  }
  try {
    return text === "" ? {} : (JSON.parse(text) as Record<string, unknown>);
  } catch {
    return {};
  }
}
