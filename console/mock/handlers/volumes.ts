import {
  type Call,
  type Handler,
  Refusal,
  type Reply,
  checkName,
  created,
  invalid,
  need,
  ok,
} from "../answers.ts";
import { stage } from "../seed/story.ts";
import type { Row, World } from "../world.ts";

type Body = Record<string, unknown>;

export const create: Handler = ({ world, body }) => created(addVolume(world, body));

export function addVolume(world: World, body: Body): Row {
  const node = world.find("nodes", String(body["node"]));
  const pool = world.find("pools", String(body["pool"]));
  return world.create("volumes", {
    name: checkName(world, "volumes", body["name"]),
    bytes: body["bytes"],
    pool: pool?.name ?? "",
    shared: pool?.["driver"] === "shared",
    instance: "",
    instanceName: "",
    path: "",
    holdsData: false,
    replication: null,
    snapshots: [],
    status: {
      state: node ? "Ready" : "Pending",
      why: "",
      node: node?.id ?? "",
      nodeName: node?.name ?? "",
      generation: 1,
      failover: null,
    },
  });
}

export const change: Handler = ({ world, body }, id = "") => {
  const row = need(world, "volumes", id);
  const bytes = Number(body["bytes"] ?? row["bytes"]);
  if (bytes < Number(row["bytes"])) {
    throw invalid("bytes", "at least its current size", bytes);
  }
  const old = row["replication"] as Body | null;
  const nodeName = body["replicateTo"] ?? old?.["nodeName"];
  const everyMinutes = body["replicateEveryMinutes"] ?? old?.["everyMinutes"] ?? 15;
  const dataFrom = nodeName === old?.["nodeName"] ? old?.["dataFrom"] : null;
  const replication = nodeName ? { nodeName, everyMinutes, dataFrom } : null;
  return ok(world.update("volumes", row, { bytes, replication }));
};

export const remove: Handler = ({ world, query }, id = "") => {
  const row = need(world, "volumes", id);
  if (row["holdsData"] === true && query.get("force") !== "true") {
    throw new Refusal(409, "holds_data", `Volume '${row.name}' holds data.`);
  }
  world.delete("volumes", row);
  return { status: 204 };
};

export const attach: Handler = ({ world, body }, id = "") =>
  ok(mount(world, need(world, "volumes", id), String(body["instance"]), body["path"] ?? ""));

export const detach: Handler = ({ world }, id = "") => {
  const row = need(world, "volumes", id);
  const next = world.update("volumes", row, { instance: "", instanceName: "", path: "" });
  listMounts(world, need(world, "instances", String(row["instance"])));
  return ok(next);
};

export function mount(world: World, volume: Row, instance: string, path: unknown): Row {
  const user = need(world, "instances", instance);
  const fields = { instance: user.id, instanceName: user.name, path, holdsData: true };
  const next = world.update("volumes", volume, fields);
  listMounts(world, user);
  return next;
}

export function volumesOf(world: World, instance: string): Row[] {
  return world.rows("volumes").filter((volume) => volume["instance"] === instance);
}

function listMounts(world: World, instance: Row): void {
  const volumes = volumesOf(world, instance.id).map(({ id, name, path, bytes }) => ({
    id,
    name,
    path,
    bytes,
  }));
  world.update("instances", instance, { guest: { ...(instance["guest"] as object), volumes } });
}

export const replicate: Handler = (call, id = "") => {
  const row = need(call.world, "volumes", id);
  const dataFrom = call.world.now().toISOString();
  call.world.observe("volumes", row, {
    replication: { ...(row["replication"] as Body), dataFrom },
  });
  return finished(call, "volume-replicate", row, "Update the replica");
};

export const snapshot: Handler = (call, id = "") => {
  const row = need(call.world, "volumes", id);
  const taken = {
    name: call.body["name"],
    at: call.world.now().toISOString(),
    bytes: row["bytes"],
  };
  call.world.update("volumes", row, { snapshots: [...(row["snapshots"] as Body[]), taken] });
  return finished(call, "volume-snapshot", row, "Take the snapshot");
};

export const rollBack: Handler = (call, id = "") =>
  finished(call, "volume-rollback", need(call.world, "volumes", id), "Restore the snapshot's data");

export const deleteSnapshot: Handler = (call, id = "", name = "") => {
  const row = need(call.world, "volumes", id);
  const snapshots = (row["snapshots"] as Body[]).filter((each) => each["name"] !== name);
  call.world.update("volumes", row, { snapshots });
  return finished(call, "volume-snapshot-delete", row, "Delete the snapshot");
};

export const createPool: Handler = (call) => {
  const { world, body } = call;
  const chosen = (body["nodes"] ?? []) as string[];
  const row = world.create("pools", {
    name: checkName(world, "pools", body["name"]),
    driver: body["driver"],
    source: body["source"],
    nodes: chosen.length > 0 ? chosen : workers(world),
  });
  return finished(call, "pool-setup", row, "Check the workers");
};

export const extendPool: Handler = (call, id = "") => {
  const { world } = call;
  const row = world.update("pools", need(world, "pools", id), { nodes: workers(world) });
  return finished(call, "pool-setup", row, "Check the workers");
};

export const deletePool: Handler = ({ world }, id = "") => {
  world.delete("pools", need(world, "pools", id));
  return { status: 204 };
};

function workers(world: World): string[] {
  const rows = world.rows("nodes").filter((row) => (row["roles"] as string[]).includes("worker"));
  return rows.map(({ name }) => name).toSorted();
}

export function finished(
  { world, actor }: Call,
  type: string,
  subject: { name: string },
  step: string,
): Reply {
  const stages = [stage(step, "Succeeded", "")];
  const operation = world.create("operations", {
    name: `${type}-${world.revision}`,
    type,
    subject: subject.name,
    actor,
    attempt: 1,
    cancelled: false,
    parameters: {},
    status: { state: "Succeeded", attempt: 1, stages, log: [], result: "" },
  });
  return { status: 202, body: operation };
}
