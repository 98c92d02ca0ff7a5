import { type Handler, checkMatch, checkName, refused, ok, page } from "../answers.ts";
import { view } from "../views.ts";
import type { Row, World } from "../world.ts";

export const clusters: Handler = ({ world }) =>
  page(
    world,
    world.rows("clusters").map((c) => view(world, "clusters", c)),
  );

export const oneCluster: Handler = ({ world }) => {
  const [self] = world.rows("clusters");
  return ok(self && view(world, "clusters", self));
};

export const changeCluster: Handler = (call) => {
  const { world, body } = call;
  const [self] = world.rows("clusters");
  if (self === undefined) {
    return { status: 404 };
  }
  checkMatch(call, self);
  if (body["name"] !== undefined) {
    checkName(world, "clusters", body["name"], self);
  }
  return ok(view(world, "clusters", world.update("clusters", self, body)));
};

export const setMail: Handler = ({ world, body }) => {
  const [self] = world.rows("clusters");
  const { password: _, ...rest } = body;
  const mail = { port: 587, security: "starttls", user: "", ...rest };
  return self === undefined
    ? { status: 404 }
    : ok(view(world, "clusters", world.update("clusters", self, { mail })));
};

export const forgetMail: Handler = ({ world }) => {
  const [self] = world.rows("clusters");
  if (self !== undefined) {
    const { mail: _, ...rest } = self;
    world.put("clusters", rest as Row);
  }
  return { status: 204 };
};

export const testMail: Handler = () => ok({ answer: "250 2.0.0 Ok: queued as 4F2" });

export const setWebhook: Handler = ({ world, body }) => {
  const [self] = world.rows("clusters");
  const url = String(body["url"]);
  if (!url.startsWith("https://")) {
    throw refused("url", "must be an address such as https://example.org/hook.");
  }
  const webhook = { host: new URL(url).host, severity: body["severity"] ?? "warning" };
  return self === undefined
    ? { status: 404 }
    : ok(view(world, "clusters", world.update("clusters", self, { webhook })));
};

export const forgetWebhook: Handler = ({ world }) => {
  const [self] = world.rows("clusters");
  if (self !== undefined) {
    const { webhook: _, ...rest } = self;
    world.put("clusters", rest as Row);
  }
  return { status: 204 };
};

export const testWebhook: Handler = () => ok({ answer: "HTTP status 204" });

export const masters: Handler = ({ world }) => {
  const rows = world.rows("nodes").filter((n) => is(n, "master") || is(n, "witness"));
  const voters = rows.filter((n) => n["voter"]).length;
  const needed = Math.floor(voters / 2) + 1;
  const up = rows.filter((n) => (n["status"] as { state: string }).state === "Ready").length;
  return ok({
    items: rows.map((n) => ({
      node: n.id,
      name: n.name,
      state: masterState(world, n),
      zone: n["zone"],
      voter: n["voter"],
      witness: is(n, "witness"),
      observer: is(n, "observer"),
      addresses: [`${n["publicAddress"] as string}:8445`],
      lagEntries: n.id === world.leader ? 0 : 2,
      lastContactMillis: n.id === world.leader ? 0 : 41,
      clockAheadMillis: 3,
    })),
    epoch: "1.6",
    leader: world.leader,
    term: 6,
    committed: 2 * world.revision,
    recovered: null,
    changing: false,
    at: world.now().toISOString(),
    quorum: {
      voters,
      reached: up,
      needed,
      mayLose: up - needed,
      ok: world.bends.staleSeconds === null,
      fatalZones: [],
    },
    revision: world.revision,
  });
};

function masterState(world: World, node: Row): string {
  if ((node["status"] as { state: string }).state !== "Ready") {
    return "unreachable";
  }
  if (node.id === world.leader) {
    return "active";
  }
  if (!node["voter"]) {
    return "learner";
  }
  return is(node, "witness") ? "witness" : "standby";
}

function is(node: Row, role: string): boolean {
  return (node["roles"] as string[]).includes(role);
}

export const setBalancer: Handler = ({ world, body }) =>
  setting(world, "address", body["address"] && { balancer: body["address"] });

export const setAcme: Handler = ({ world, body }) => {
  const acme = {
    directory: "https://acme.example.org",
    email: body["email"] ?? "",
    names: ["aurora.example.org"],
    expiresAt: null,
    problem: "",
  };
  return setting(world, "acme", body["agree"] && acme);
};

/** Sets or removes one field of the cluster. */
function setting(world: World, name: string, value: unknown) {
  const { [name]: _, ...rest } = world.rows("clusters")[0] as Row;
  if (!value) {
    world.put("clusters", rest as Row);
    return { status: 204 };
  }
  return ok(view(world, "clusters", world.update("clusters", rest as Row, { [name]: value })));
}
