import { type Handler, ok } from "../answers.ts";
import type { World } from "../world.ts";

const NODES = [
  { name: "ams-1", role: "standby", version: "1.1.0" },
  { name: "fra-2", role: "worker", version: "1.1.0" },
  { name: "fra-1", role: "active", version: "1.1.0" },
];
const NEXT = {
  level: 2,
  minVersion: "1.1.0",
  features: "an example feature",
  waitingFor: [],
};
const finalized = new WeakSet<World>();

export const show: Handler = ({ world }) => {
  const running = world.rows("operations").find((row) => row["type"] === "upgrade");
  return ok({
    items: NODES.map(({ name, role, version }) => ({ name, role, version, state: "Ready" })),
    ...(finalized.has(world)
      ? { featureLevel: 2, minVersion: "1.1.0" }
      : { featureLevel: 1, minVersion: "0.0.0", next: NEXT }),
    ...(running === undefined ? {} : { operation: running.id }),
  });
};

export const plan: Handler = ({ body }) =>
  ok({
    version: body["back"] ? "1.0.0" : "1.2.0",
    steps: NODES.map(({ name, role, version }) => ({ node: name, name, role, version })),
    obstacles: body["back"] ? ["Node 'fra-2' does not answer."] : [],
    notes: ["VPN connections, load balancers and containers keep running."],
  });

export const start: Handler = ({ world, actor, body }) => ({
  status: 202,
  body: world.create("operations", {
    name: `upgrade-${world.revision}`,
    type: "upgrade",
    subject: `to ${String(body["version"])}`,
    actor,
    attempt: 1,
    cancelled: false,
    parameters: {},
    status: { state: "Running", attempt: 1, stages: [], log: ["restarting 'ams-1'"], result: "" },
  }),
});

export const finalize: Handler = ({ world }) => {
  finalized.add(world);
  return { status: 204 };
};
