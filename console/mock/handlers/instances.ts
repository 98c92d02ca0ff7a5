import { type Handler, Refusal, checkName, created, invalid, need, ok } from "../answers.ts";
import { stage } from "../seed/story.ts";
import type { Row, World } from "../world.ts";
import { addVolume, mount, volumesOf } from "./volumes.ts";

type Body = Record<string, unknown>;

const GIB = 2 ** 30;
const SIZE = ["cpuMillis", "memoryBytes", "diskBytes"];
const GUEST = ["restartPolicy", "shutdownSeconds", "bootOrder", "bootDelaySeconds", "sshKey"];
const MACHINE = ["firmware", "cpuModel", "bridges"];
const OWN = ["name", "running", "ports", "class", "backendNetwork", "keypair"];
const AFTER_RESTART = ["image", "cpuMillis", "memoryBytes", "environment", ...MACHINE];

export const create: Handler = ({ world, body }) => {
  const row = addInstance(world, body);
  world.later(600, () => settle(world, row.id));
  return created(row);
};

/** Creates a pending instance with its volumes. */
export function addInstance(world: World, body: Body): Row {
  const name = checkName(world, "instances", body["name"]);
  const image = need(world, "images", String(body["image"] ?? ""));
  const flavor = body["flavor"] ? need(world, "flavors", String(body["flavor"])) : undefined;
  const vm = ["qcow2", "raw", "iso"].includes(String(image["layout"]));
  const foreign = pick(body, vm ? ["capabilities", "maxProcesses"] : MACHINE);
  if (Object.keys(foreign).length > 0) {
    throw invalid("image", "of another type", image.name);
  }
  const machine = { firmware: "bios", cpuModel: "x86-64-v3", bridges: [], ...pick(body, MACHINE) };
  const guest = {
    vm,
    cpuMillis: 1000,
    memoryBytes: vm ? GIB : GIB / 2,
    diskBytes: vm ? 10 * GIB : 0,
    restartPolicy: vm ? "onFailure" : "always",
    shutdownSeconds: 0,
    bootOrder: 0,
    bootDelaySeconds: 0,
    sshKey: "",
    machine: vm ? machine : null,
    volumes: [],
    migration: "",
    ...pick(flavor ?? {}, SIZE),
    ...pick(body, [...SIZE, ...GUEST]),
  };
  const network = String(body["backendNetwork"] ?? "");
  const row = world.create("instances", {
    name,
    image: image.id,
    imageName: image.name,
    flavor: flavor?.id ?? "",
    flavorName: flavor?.name ?? "",
    running: true,
    command: [],
    environment: Object.keys(body["environment"] ?? {}),
    ports: body["ports"] ?? [],
    class: body["class"] ?? "keep",
    node: String(body["node"] ?? ""),
    zone: "",
    apart: String(body["apart"] ?? ""),
    together: String(body["together"] ?? ""),
    prefer: String(body["prefer"] ?? ""),
    cluster: "",
    backendNetwork: network,
    keypair: String(body["keypair"] ?? ""),
    address: addressIn(world, network),
    userData: Boolean(body["userData"]),
    capabilities: body["capabilities"] ?? [],
    maxProcesses: body["maxProcesses"] ?? 2048,
    guest,
    status: {
      state: "Pending",
      node: "",
      nodeName: "",
      why: "",
      before: "",
      beforeName: "",
      applied: null,
      lastExit: null,
    },
  });
  if (vm) {
    const root = { name: `${name}-root`, bytes: guest.diskBytes, pool: body["pool"] };
    mount(world, addVolume(world, root), row.id, "/");
  }
  for (const { volume, path } of (body["volumes"] ?? []) as { volume: string; path?: string }[]) {
    mount(world, need(world, "volumes", volume), row.id, path ?? "");
  }
  return need(world, "instances", row.id);
}

export const change: Handler = ({ world, body }, id = "") => {
  const row = need(world, "instances", id);
  const old = row["guest"] as { machine: object | null };
  const machine = old.machine && { ...old.machine, ...pick(body, MACHINE) };
  const guest = { ...old, ...pick(body, [...SIZE, ...GUEST]), machine };
  const image = world.find("images", String(body["image"] ?? row["image"]));
  const pending = Object.keys(pick(body, AFTER_RESTART));
  world.later(600, () => settle(world, row.id, { afterRestart: pending }));
  const fields = {
    ...pick(body, OWN),
    guest,
    image: image?.id ?? "",
    imageName: image?.name ?? "",
  };
  return ok(world.update("instances", row, fields));
};

export const remove: Handler = ({ world }, id = "") => {
  const row = need(world, "instances", id);
  for (const volume of volumesOf(world, row.id)) {
    if (volume["path"] === "/") {
      world.delete("volumes", volume);
    } else {
      world.update("volumes", volume, { instance: "", instanceName: "", path: "" });
    }
  }
  world.delete("instances", row);
  return { status: 204 };
};

export const restart: Handler = ({ world }, id = "") => {
  settle(world, need(world, "instances", id).id);
  return { status: 204 };
};

export const migrate: Handler = ({ world, body, actor }, id = "") => {
  const row = need(world, "instances", id);
  const target = need(world, "nodes", String(body["node"] ?? "ams-2"));
  if ((target["machines"] as Body | undefined)?.["accelerator"] === "tcg") {
    const why = `worker '${target.name}' does not fit: with accelerator tcg instead of kvm`;
    throw new Refusal(409, "cannot_migrate", `Cannot migrate '${row.name}': ${why}.`);
  }
  const progress = (state: string, result: string) => ({
    state,
    attempt: 1,
    stages: [stage("Prepare the target", "Succeeded", ""), stage("Copy the disks", state, "")],
    log: [],
    result,
  });
  const operation = world.create("operations", {
    name: `instance-migrate-${world.revision}`,
    type: "instance-migrate",
    subject: row.name,
    actor,
    attempt: 1,
    cancelled: false,
    parameters: { instance: row.id, node: target.id },
    status: progress("Running", ""),
  });
  world.later(900, () => {
    const now = need(world, "operations", operation.id);
    if ((now["status"] as Body)["state"] === "Running") {
      settle(world, row.id, { node: target.id });
      world.observe("operations", now, { status: progress("Succeeded", `on ${target.name}`) });
    }
  });
  return { status: 202, body: operation };
};

export const snapshot: Handler = ({ world, body, actor }, id = "") => {
  const { name } = need(world, "instances", id);
  const image = checkName(world, "images", body["name"]);
  const operation = world.create("operations", {
    name: `instance-snapshot-${world.revision}`,
    type: "instance-snapshot",
    subject: name,
    actor,
    attempt: 1,
    cancelled: false,
    parameters: { instance: id, image },
    status: {
      state: "Succeeded",
      attempt: 1,
      stages: [stage("Save its disk on its worker", "Succeeded", "")],
      log: [],
      result: `image ${image}`,
    },
  });
  return { status: 202, body: operation };
};

export const pull: Handler = ({ world, body, actor }) => {
  const image = checkName(world, "images", body["name"]);
  const reference = String(body["reference"] ?? "");
  if (!/^[A-Za-z0-9][\w.:/@-]*$/.test(reference)) {
    throw invalid("reference", "an image such as docker.io/library/nginx:stable", reference);
  }
  world.create("images", {
    name: image,
    digest: "a7".repeat(32),
    bytes: 71_303_168,
    layout: "archive",
    complete: true,
  });
  const operation = world.create("operations", {
    name: `image-pull-${world.revision}`,
    type: "image-pull",
    subject: image,
    actor,
    attempt: 1,
    cancelled: false,
    parameters: { image, reference, node: "" },
    status: {
      state: "Succeeded",
      attempt: 1,
      stages: [stage("Get it from its registry", "Succeeded", "")],
      log: [],
      result: `image ${image}`,
    },
  });
  return { status: 202, body: operation };
};

export const download: Handler = ({ world, body, actor }) => {
  const image = checkName(world, "images", body["name"]);
  const checksum = String(body["checksum"] ?? "");
  if (!/^(sha256:[\da-f]{64}|sha512:[\da-f]{128})$/i.test(checksum)) {
    throw invalid("checksum", "sha256: and 64 hexadecimal digits, or sha512: and 128", checksum);
  }
  world.create("images", {
    name: image,
    digest: "b8".repeat(32),
    bytes: 346_030_080,
    layout: "qcow2",
    complete: true,
  });
  const operation = world.create("operations", {
    name: `image-download-${world.revision}`,
    type: "image-download",
    subject: image,
    actor,
    attempt: 1,
    cancelled: false,
    parameters: { image, url: String(body["url"]), checksum },
    status: {
      state: "Succeeded",
      attempt: 1,
      stages: [stage("Download it", "Succeeded", ""), stage("Check and store it", "Succeeded", "")],
      log: ["Received 330 of 330 MiB."],
      result: `image ${image}`,
    },
  });
  return { status: 202, body: operation };
};

const FAILURE = {
  id: "failed-1",
  name: "shop-9",
  imageName: "shop-8",
  node: "fra-2",
  nodeName: "fra-2",
  reason: "It ended with code 1 and is started again.",
};

export const failures: Handler = ({ world }) =>
  ok({ items: [{ ...FAILURE, at: new Date().toISOString() }], revision: world.revision });

export const log: Handler = ({ world }, id = "") => {
  const { name } = id === FAILURE.id ? FAILURE : need(world, "instances", id);
  const data = btoa(`\u001b[32m${name}\u001b[0m listens on port 80\n`);
  return {
    status: 200,
    headers: { "Content-Type": "text/event-stream" },
    body: `event: output\ndata: ${JSON.stringify({ data })}\n\nevent: end\ndata: {"code":0}\n\n`,
  };
};

/** The mock has no guest to talk to, so another viewer takes every console over at once. */
export const openConsole: Handler = ({ world }, id = "") => {
  const data = btoa(`${need(world, "instances", id).name} login: `);
  return {
    status: 200,
    headers: { "Content-Type": "text/event-stream" },
    body: `event: output\ndata: ${JSON.stringify({ data })}\n\nevent: end\ndata: {"code":1}\n\n`,
  };
};

/** The next free address of a network; empty if there is no network. */
function addressIn(world: World, network: string): string {
  if (network === "") {
    return "";
  }
  const range = String(need(world, "networks", network)["range"]);
  const others = world.rows("instances").filter((row) => row["backendNetwork"] === network);
  return range.replace(/\d+\/\d+$/, String(others.length + 2));
}

function pick(from: Body, names: readonly string[]): Body {
  return Object.fromEntries(Object.entries(from).filter(([name]) => names.includes(name)));
}

/** Reports an instance and its volumes as its worker would. */
export function settle(
  world: World,
  id: string,
  report: { node?: string; state?: string; why?: string; afterRestart?: string[] } = {},
): void {
  const row = world.find("instances", id);
  const before = String((row?.["status"] as Body | undefined)?.["node"]);
  const node = world.find("nodes", report.node ?? before) ?? world.rows("nodes")[0];
  if (row && node) {
    const place = { node: node.id, nodeName: node.name };
    const state = report.state ?? (row["running"] === true ? "Running" : "Stopped");
    const reports = state === "Running" && (row["guest"] as Body)["vm"];
    const applied = {
      generation: row.generation,
      afterRestart: report.afterRestart ?? [],
      addresses: reports ? [`192.0.2.${40 + row.name.length}`] : [],
    };
    const status = {
      state,
      ...place,
      why: report.why ?? "",
      before: "",
      beforeName: "",
      applied,
      lastExit: null,
    };
    world.observe("instances", row, { status });
    for (const volume of volumesOf(world, row.id)) {
      const moved = { ...(volume["status"] as object), state: "Ready", ...place };
      world.observe("volumes", volume, { status: moved });
    }
  }
}
