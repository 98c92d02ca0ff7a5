import type { Incoming, Outgoing } from "./http.ts";
import { checkEvent } from "./contract.ts";
import { shownOf } from "./shown.ts";
import { SCHEMAS, view } from "./views.ts";
import type { Change, World } from "./world.ts";

/** Streams several kinds: a snapshot, then `synced`, then changes. */
export function watch(world: World, kinds: string[], req: Incoming, res: Outgoing): void {
  const stale = world.bends.staleSeconds;
  res.writeHead(200, {
    "Content-Type": "text/event-stream",
    "Cache-Control": "no-store",
    ...(stale === null ? {} : { "Covey-Stale-Seconds": String(stale) }),
  });
  const send = (event: string, data: unknown, id?: number) =>
    res.write(frame(world, event, data, id));
  // The mock keeps no history, so a client that has missed events must resync.
  const seen = req.headers["last-event-id"];
  if (seen !== undefined && seen !== String(world.revision)) {
    send("resync", {});
    res.end();
    return;
  }
  if (seen === undefined) {
    for (const kind of kinds) {
      world.rows(kind).forEach((row) => send(`${kind}.put`, view(world, kind, row)));
    }
    if (kinds.includes("metrics")) {
      world.samples.forEach((sample) => send("metrics.put", sample));
    }
    send("synced", { revision: world.revision }, world.revision);
  }
  const tell = ({ kind, verb, row, revision }: Change) => {
    if (kind === "metrics") {
      send("metrics.put", row);
    } else if (verb === "delete") {
      send(`${kind}.delete`, { id: row.id }, revision);
    } else {
      send(`${kind}.put`, view(world, kind, row), revision);
    }
  };
  const stop = world.listen(
    (change) => kinds.includes(change.kind) && tell(change),
    () => res.destroy(),
  );
  res.on("close", stop);
}

function frame(world: World, event: string, data: unknown, id: number | undefined): string {
  const [kind = "", verb] = event.split(".");
  const shown = shownOf(data);
  if (verb === "put") {
    world.broken.push(...checkEvent(SCHEMAS[kind] ?? kind, shown));
  }
  const head = id === undefined ? "" : `id: ${id}\n`;
  return `${head}event: ${event}\ndata: ${JSON.stringify(shown)}\n\n`;
}
