import { type Seed, idOf } from "../cluster.ts";
import { usual } from "./usual.ts";

const GIB = 2 ** 30;

/** The usual cluster, whose workers report load and online users. fra-2 is nearly overloaded. */
export const busy: Seed = {
  ...usual,
  async populate(cluster) {
    await usual.populate(cluster);
    const loads = [0.31, 0.92, 0.58, 0.22, 0.04, 0.02];
    for (const [i, name] of usual.workers.entries()) {
      const cpu = loads[i] ?? 0;
      const host = {
        cpu,
        memoryUsedBytes: Math.round((1 + 2 * cpu) * GIB),
        memoryTotalBytes: 4 * GIB,
        receivedBytesPerSecond: Math.round(cpu * 40e6),
        sentBytesPerSecond: Math.round(cpu * 42e6),
        diskUsedBytes: (6 + i) * GIB,
        diskTotalBytes: 40 * GIB,
      };
      await cluster.control("load", { node: idOf(name), host, online: Math.floor(cpu * 30) });
    }
  },
};

const MORE = Array.from({ length: 100 }, (_, i) => `wrk-${String(i + 1).padStart(3, "0")}`);
const ROUTES = ["Europe", "Streaming", "United Kingdom"];

/** The usual cluster and a hundred more workers, each with an inbound. */
export const manyNodes: Seed = {
  ...usual,
  workers: [...usual.workers, ...MORE],
  async populate(cluster) {
    await usual.populate(cluster);
    for (const [i, node] of MORE.entries()) {
      const route = ROUTES[i % ROUTES.length];
      const inbound = { name: `Entry ${i + 1}`, node, masquerade: "www.example.org", route };
      await cluster.api("POST", "inbounds", inbound);
    }
  },
};
