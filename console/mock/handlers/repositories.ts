import { type Handler, Refusal, checkName, need, ok } from "../answers.ts";
import type { World } from "../world.ts";
import { finished } from "./volumes.ts";

const DAY = 86_400_000;
const SCHEDULE = {
  everyHours: 0,
  verifyEveryHours: 0,
  instances: [],
  keepLast: 3,
  keepHourly: 0,
  keepDaily: 7,
  keepWeekly: 4,
  keepMonthly: 6,
};

interface Stored {
  view: ReturnType<typeof header> & {
    to: unknown;
    nodeName: unknown;
    schedule: object;
    error: string;
    verifyError: string;
  };
  backups: ReturnType<typeof backup>[];
}

/** The console does not watch repositories, so they are stored outside the world's rows. */
const STORED = new WeakMap<World, Map<string, Stored>>();

function all(world: World): Map<string, Stored> {
  const known =
    STORED.get(world) ??
    new Map(world.find("instances", "database") ? [["nightly", nightly(world)]] : []);
  STORED.set(world, known);
  return known;
}

function header(world: World, name: string) {
  const createdAt = world.now().toISOString();
  return { id: name, name, generation: 1, createdAt, labels: {}, revision: world.revision };
}

function nightly(world: World): Stored {
  const schedule = { ...SCHEDULE, everyHours: 24 };
  return {
    view: {
      ...header(world, "nightly"),
      to: "s3://aurora-backups/guests",
      nodeName: "",
      schedule,
      error: "",
      verifyError: "",
    },
    backups: [
      backup(world, "3f9a1c07b2e4", "database", 0.3),
      backup(world, "b81d44e0a6f2", "wiki", 0.3),
      backup(world, "07c9e5a1d388", "database", 1.3),
      backup(world, "5e02b7c4d913", "forum", 1.3),
    ],
  };
}

function backup(world: World, id: string, instanceName: string, daysAgo: number) {
  const vm = instanceName === "database";
  const savedAt = new Date(world.now().getTime() - daysAgo * DAY).toISOString();
  return {
    id,
    instance: instanceName,
    instanceName,
    vm,
    diskBytes: (vm ? 40 : 5) * 2 ** 30,
    savedAt,
  };
}

function one(world: World, name: string): Stored {
  const found = all(world).get(name);
  if (found === undefined) {
    throw new Refusal(404, "not_found", `There is no backup repository '${name}'.`);
  }
  return found;
}

export const list: Handler = ({ world }) =>
  ok({ items: [...all(world).values()].map(({ view }) => view), revision: world.revision });

export const add: Handler = ({ world, body }) => {
  const name = String(body["name"]);
  const view = {
    ...header(world, name),
    to: body["to"],
    nodeName: body["node"] ?? "",
    schedule: SCHEDULE,
    error: "",
    verifyError: "",
  };
  all(world).set(name, { view, backups: [] });
  return { status: 201, body: view };
};

export const schedule: Handler = ({ world, body }, name = "") => {
  const { view } = one(world, name);
  view.schedule = { ...view.schedule, ...body };
  return ok(view);
};

export const remove: Handler = ({ world }, name = "") => {
  all(world).delete(name);
  return { status: 204 };
};

export const backups: Handler = ({ world }, name = "") =>
  ok({ items: one(world, name).backups, revision: world.revision });

export const save: Handler = (call, name = "") => {
  const id = call.world.revision.toString(16).padStart(12, "a");
  one(call.world, name).backups.unshift(backup(call.world, id, "database", 0));
  return finished(call, "instance-backup", { name }, "Back up the instances");
};

export const verify: Handler = (call, name = "") =>
  finished(call, "backup-verify", { name }, "Read and check all data");

export const deleteBackup: Handler = (call, name = "", id = "") => {
  const stored = one(call.world, name);
  stored.backups = stored.backups.filter((each) => each.id !== id);
  return finished(call, "backup-delete", { name }, "Delete the backup");
};

export const restore: Handler = (call) => {
  const name = checkName(call.world, "instances", call.body["name"]);
  return finished(call, "instance-restore", { name }, "Copy its disks");
};

export const clone: Handler = (call, id = "") => {
  need(call.world, "instances", id);
  const name = checkName(call.world, "instances", call.body["name"]);
  return finished(call, "instance-clone", { name }, "Copy its disks");
};
