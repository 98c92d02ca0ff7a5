import { holdClock } from "./handlers/time.ts";
import type { Fault, World } from "./world.ts";

/**
 * Applies a test's `POST /mock`. `{fault}` refuses the next matching requests, `{stale:
 * seconds|null}` removes the quorum, `{noStreams}` refuses and closes event streams, `{cut: true}`
 * closes them once, `{frozen}` freezes the metrics, `{lose: name}` marks a node lost, `{clockHeld}`
 * puts cluster time a year ahead, `{paused}` holds back delayed steps such as the stages of an
 * operation, `{rename: [kind, name, next]}` renames a resource as another client would.
 */
export function control(world: World, body: Record<string, unknown>): void {
  if (body["fault"] !== undefined) {
    world.bends.faults.push(body["fault"] as Fault);
  }
  if (body["stale"] !== undefined) {
    world.bends.staleSeconds = body["stale"] as number | null;
    world.cutStreams();
  }
  if (body["frozen"] !== undefined) {
    world.bends.frozen = body["frozen"] === true;
  }
  if (body["paused"] !== undefined) {
    world.bends.paused = body["paused"] === true;
  }
  if (body["noStreams"] !== undefined) {
    world.bends.noStreams = body["noStreams"] === true;
  }
  if (body["cut"] === true || body["noStreams"] === true) {
    world.cutStreams();
  }
  if (body["clockHeld"] === true) {
    holdClock(world, true);
  }
  if (typeof body["lose"] === "string") {
    lose(world, body["lose"]);
  }
  if (Array.isArray(body["rename"])) {
    const [kind, name, next] = body["rename"] as string[];
    const row = world.find(kind ?? "", name ?? "");
    if (row !== undefined && next !== undefined) {
      world.update(kind ?? "", row, { name: next });
    }
  }
}

function lose(world: World, name: string): void {
  const row = world.find("nodes", name);
  if (row === undefined) {
    return;
  }
  const since = world.now().toISOString();
  const status = { ...(row["status"] as object), state: "Lost", since, why: "No word for 12 s." };
  world.observe("nodes", row, { status, live: null });
  for (const inbound of world.rows("inbounds").filter((i) => i["node"] === row.id)) {
    world.observe("inbounds", inbound, {
      status: { state: "Unavailable", why: `${name} is lost.`, observedGeneration: 1 },
      online: 0,
    });
  }
  world.event("alarm", "node_lost", `node/${name}`, `${name} has not answered for 12 s.`);
}
