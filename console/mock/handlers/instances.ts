import { type Handler, checkName, created, invalid, need, ok } from "../answers.ts";
import { stage } from "../seed/story.ts";
import type { World } from "../world.ts";

export const create: Handler = ({ world, body }) => {
  const name = checkName(world, "instances", body["name"]);
  const image = need(world, "images", String(body["image"] ?? ""));
  const flavor = need(world, "flavors", String(body["flavor"] ?? ""));
  const network = String(body["backendNetwork"] ?? "");
  const row = world.create("instances", {
    name,
    image: image.id,
    imageName: image.name,
    flavor: flavor.id,
    flavorName: flavor.name,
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
    status: { state: "Pending", node: "", nodeName: "", why: "", before: "", beforeName: "" },
  });
  world.later(600, () => settle(world, row.id));
  return created(row);
};

export const change: Handler = ({ world, body }, id = "") => {
  const row = need(world, "instances", id);
  world.later(600, () => settle(world, row.id));
  return ok(world.update("instances", row, body));
};

export const remove: Handler = ({ world }, id = "") => {
  world.delete("instances", need(world, "instances", id));
  return { status: 204 };
};

export const restart: Handler = ({ world }, id = "") => {
  need(world, "instances", id);
  return { status: 204 };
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
    whole: true,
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

/** The next free address of a network; none without one. */
function addressIn(world: World, network: string): string {
  if (network === "") {
    return "";
  }
  const range = String(need(world, "networks", network)["range"]);
  const others = world.rows("instances").filter((row) => row["backendNetwork"] === network);
  return range.replace(/\d+\/\d+$/, String(others.length + 2));
}

function settle(world: World, id: string): void {
  const row = world.find("instances", id);
  const node = world.rows("nodes")[0];
  if (row && node) {
    const state = row["running"] === true ? "Running" : "Stopped";
    const status = {
      state,
      node: node.id,
      nodeName: node.name,
      why: "",
      before: "",
      beforeName: "",
    };
    world.observe("instances", row, { status });
  }
}
