import { describe, expect, it } from "vitest";
import { inbound, node, sample } from "~/test/fixtures";
import { LiveStore } from "./store";
import type { SseMessage } from "./sse";

function storeWithFlush() {
  const queue: (() => void)[] = [];
  const store = new LiveStore((flush) => queue.push(flush));
  return { store, flush: () => queue.splice(0).forEach((run) => run()) };
}

const message = (event: string, data: unknown, id?: number): SseMessage => ({
  event,
  data: JSON.stringify(data),
  id: id === undefined ? undefined : String(id),
});

describe("the live store", () => {
  it("notifies each kind's listeners once per batch of events", () => {
    const { store, flush } = storeWithFlush();
    let notified = 0;
    store.subscribe("nodes", () => (notified += 1));
    for (let i = 0; i < 100; i += 1) {
      store.take(message("nodes.put", node(`n${i}`), i), ["nodes"]);
    }
    flush();
    expect(notified).toBe(1);
    expect(store.list("nodes").items.size).toBe(100);
  });

  it("orders by the event's revision, which also rises with status changes", () => {
    const { store, flush } = storeWithFlush();
    store.take(message("inbounds.put", inbound("a", "n", "new"), 20), ["inbounds"]);
    store.put("inbounds", { ...inbound("a", "n", "old"), revision: 12 });
    flush();
    expect(store.list("inbounds").items.get("a")?.value.route).toBe("new");
  });

  it("marks every kind of the stream synced by one event", () => {
    const { store, flush } = storeWithFlush();
    store.take(message("synced", {}, 3), ["nodes", "routes"]);
    flush();
    expect(store.list("nodes").synced && store.list("routes").synced).toBe(true);
    expect(store.list("users").synced).toBe(false);
  });

  it("requests a restart on a resync event", () => {
    const { store } = storeWithFlush();
    expect(store.take(message("resync", {}), ["nodes"])).toBe(false);
    expect(store.take(message("bookmark", {}, 9), ["nodes"])).toBe(true);
  });

  it("keeps every sample of a burst, oldest first", () => {
    const { store, flush } = storeWithFlush();
    store.take(message("metrics.put", sample("n", "t1", 1)), []);
    store.take(message("metrics.put", sample("n", "t2", 2)), []);
    flush();
    expect(store.history("n")?.traffic).toEqual([1, 2]);
  });

  it("ignores unknown kinds", () => {
    const { store } = storeWithFlush();
    expect(store.take(message("images.put", { id: "x" }, 1), ["nodes"])).toBe(true);
  });
});
