import { need } from "../answers.ts";
import { addInstance, settle } from "../handlers/instances.ts";
import { addVolume } from "../handlers/volumes.ts";
import type { World } from "../world.ts";

const GIB = 2 ** 30;

/** Adds virtual machines, a container and volumes in every state that the console shows. */
export function addGuests(world: World): void {
  for (const node of world.rows("nodes")) {
    const accelerator = node.name === "lon-1" ? "tcg" : "kvm";
    const machines = {
      version: "10.0",
      accelerator,
      cpuModel: "x86-64-v3",
      uefi: true,
      bridges: [],
    };
    world.observe("nodes", node, { machines });
  }
  const digest = "c4".repeat(32);
  world.create("images", {
    name: "debian-12",
    digest,
    bytes: 4e8,
    layout: "qcow2",
    complete: true,
  });
  const nodes = ["ams-2", "fra-2"];
  world.create("pools", { name: "fast", driver: "zfs", source: "tank/covey", nodes });
  addVolume(world, { name: "uploads", bytes: 50 * GIB, node: "ams-2" });
  addVolume(world, { name: "scratch", bytes: 5 * GIB, node: "fra-2" });
  const database = addInstance(world, {
    name: "database",
    image: "debian-12",
    class: "singleton",
    cpuMillis: 4000,
    memoryBytes: 8 * GIB,
    diskBytes: 80 * GIB,
    pool: "fast",
    backendNetwork: "back",
  });
  settle(world, database.id, { node: "fra-2", afterRestart: ["cpuMillis", "firmware"] });
  const builder = addInstance(world, { name: "builder", image: "debian-12" });
  settle(world, builder.id, { node: "lon-1", state: "Stopped", why: "The guest shut down." });
  const wiki = addInstance(world, {
    name: "wiki",
    image: "web",
    flavor: "small",
    environment: { MODE: "", TOKEN: "" },
    ports: [{ outside: 8080, inside: 80 }],
    volumes: [{ volume: "uploads", path: "/srv/uploads" }],
  });
  settle(world, wiki.id, { node: "ams-2" });
  addHistory(world);
}

function addHistory(world: World): void {
  const ago = (minutes: number) => new Date(world.now().getTime() - minutes * 60_000).toISOString();
  const root = need(world, "volumes", "database-root");
  world.observe("volumes", root, {
    replication: { nodeName: "ams-2", everyMinutes: 5, dataFrom: ago(3.5) },
    snapshots: [{ name: "installed", at: ago(9000), bytes: 40 * GIB }],
    status: { ...(root["status"] as object), failover: { at: ago(200), dataFrom: ago(204) } },
  });
  world.observe("volumes", need(world, "volumes", "uploads"), {
    replication: { nodeName: "fra-2", everyMinutes: 15, dataFrom: ago(130) },
  });
}
