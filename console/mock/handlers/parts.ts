import { type Handler, Refusal, checkName, created, invalid, need, ok, page } from "../answers.ts";
import { view } from "../views.ts";
import type { Row, World } from "../world.ts";

const KEY = /^(ssh|ecdsa|sk)-[a-z0-9@.-]+ [A-Za-z0-9+/]{40,}={0,2}( .*)?$/;
const RANGE = /^10(\.\d{1,3}){3}\/\d\d$/;

/** Reports capacity for four instances on every worker. */
export const room: Handler = ({ world }, id = "") => {
  need(world, "flavors", id);
  const workers = world.rows("nodes").filter(isWorker).length;
  return ok({ instances: 4 * workers });
};

export const listKeypairs: Handler = ({ world }) => page(world, world.rows("keypairs"));

export const createKeypair: Handler = ({ world, body }) => {
  const name = checkName(world, "keypairs", body["name"]);
  const publicKey = String(body["publicKey"]).trim();
  if (!KEY.test(publicKey)) {
    const expected = "a public key as ssh-keygen writes it into a file with the ending .pub";
    throw invalid("publicKey", expected, publicKey);
  }
  return created(world.create("keypairs", { name, publicKey }));
};

export const deleteKeypair: Handler = ({ world }, id = "") => {
  const row = need(world, "keypairs", id);
  mustBeUnused(world, "keypair", row.name);
  world.delete("keypairs", row);
  return { status: 204 };
};

export const listNetworks: Handler = ({ world }) =>
  page(
    world,
    world.rows("networks").map((row) => view(world, "networks", row)),
  );

export const createNetwork: Handler = ({ world, body }) => {
  const name = checkName(world, "networks", body["name"]);
  const range = String(body["range"] ?? `10.${200 + world.rows("networks").length}.0.0/16`);
  if (!RANGE.test(range)) {
    throw invalid("range", "one of private addresses, such as 10.200.0.0/16", range);
  }
  return created(view(world, "networks", world.create("networks", { name, range })));
};

export const deleteNetwork: Handler = ({ world }, id = "") => {
  const row = need(world, "networks", id);
  mustBeUnused(world, "backendNetwork", row.name);
  world.delete("networks", row);
  return { status: 204 };
};

export const deleteImage: Handler = ({ world }, id = "") => {
  const row = need(world, "images", id);
  mustBeUnused(world, "imageName", row.name);
  world.delete("images", row);
  return { status: 204 };
};

export const createFlavor: Handler = ({ world, body }) => {
  const name = checkName(world, "flavors", body["name"]);
  const { cpuMillis = 1000, memoryBytes, diskBytes = 0 } = body;
  return created(world.create("flavors", { name, cpuMillis, memoryBytes, diskBytes }));
};

export const deleteFlavor: Handler = ({ world }, id = "") => {
  const row = need(world, "flavors", id);
  mustBeUnused(world, "flavorName", row.name);
  world.delete("flavors", row);
  return { status: 204 };
};

const isWorker = (node: Row) => (node["roles"] as string[]).includes("worker");

type Use = "keypair" | "backendNetwork" | "imageName" | "flavorName";

function mustBeUnused(world: World, field: Use, name: string): void {
  const has = (of: unknown) => (of as Record<string, unknown> | undefined)?.[field] === name;
  const user =
    world.rows("instances").find(has) ?? world.rows("clusters").find((row) => has(row["elastic"]));
  if (user !== undefined) {
    throw new Refusal(409, "in_use", `'${name}' is in use by ${user.name}.`);
  }
}
