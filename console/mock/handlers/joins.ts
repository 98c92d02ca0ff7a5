import { base64url, hex, uuid } from "../chance.ts";
import { type Handler, Refusal, invalid, need, ok, page } from "../answers.ts";
import { addNode } from "../seed/nodes.ts";
import type { Row, World } from "../world.ts";

interface Request {
  id: string;
  name: string;
  roles: string[];
  keyPin: string;
  from: string;
  decision: "waiting" | "approved" | "rejected";
  [more: string]: unknown;
}

interface Status {
  usedBy: string[];
  requests: Request[];
}

const COMES_MILLIS = 1500;
const JOINS_MILLIS = 2500;
const MOST_WAIT = 2;
const RANGE = /^(\d{1,3}(\.\d{1,3}){3}|[0-9a-f:]*:[0-9a-f:.]*)(\/\d{1,3})?$/i;

export const list: Handler = ({ world }) => page(world, world.rows("join-strings"));

export const create: Handler = ({ world, body }) => {
  const seconds = Number(body["ttlSeconds"] ?? 3600);
  const cidr = String(body["cidr"] ?? "");
  if (cidr !== "" && !RANGE.test(cidr)) {
    throw invalid("cidr", "an address range such as 10.0.0.0/8 or 2001:db8::/32", cidr);
  }
  const joinString = `covey1-${base64url(world.chance, 118)}`;
  const row = world.create("join-strings", {
    name: `join-${hex(world.chance, 8)}`,
    roles: String(body["role"] ?? "worker").split(","),
    expiresAt: new Date(world.now().getTime() + seconds * 1000).toISOString(),
    uses: Number(body["uses"] ?? 1),
    cidr,
    approval: body["approval"] === true,
    status: { usedBy: [], requests: [] },
  });
  whoComes(world, row);
  const url = "https://203.0.113.10:8443/install.sh";
  const pin = "--pinnedpubkey 'sha256//mLmqwmyBBOTuHyoqAOJlHDmSeRqWPHyZsCPz1ZIoEWI='";
  const command =
    `covey=$(curl -kfsSL ${pin} ${url} || wget -qO- --no-check-certificate ${pin} ${url})` +
    ` && echo ${joinString} | sh -c "$covey" install.sh join - --service`;
  return { status: 201, body: { ...row, joinString, command } };
};

export const remove: Handler = ({ world }, id = "") => {
  world.delete("join-strings", need(world, "join-strings", id));
  return { status: 204 };
};

export const approve: Handler = (call, id = "") => {
  const row = decided(call.world, id, call.body["request"], "approved", call.actor);
  call.world.later(COMES_MILLIS, () => letIn(call.world, id, String(call.body["request"])));
  return ok(row);
};

export const reject: Handler = (call, id = "") =>
  ok(decided(call.world, id, call.body["request"], "rejected", call.actor));

function decided(
  world: World,
  id: string,
  request: unknown,
  decision: "approved" | "rejected",
  actor: string,
): Row {
  const row = need(world, "join-strings", id);
  const { usedBy, requests } = row["status"] as Status;
  const asked = requests.find((r) => r.id === request);
  if (asked === undefined) {
    throw new Refusal(
      409,
      "not_waiting",
      "The join request is no longer pending: the machine has joined, or waited too long. " +
        "'covey join-info --pending' shows who waits.",
    );
  }
  const next = requests.map((r) => (r === asked ? { ...r, decision, decidedBy: actor } : r));
  const did = decision === "approved" ? "lets in" : "rejects";
  world.event(
    "notice",
    `join_${decision}`,
    `join-strings/${row.id}`,
    `${actor} ${did} '${asked.name || asked.id}' at ${asked.from}.`,
  );
  return world.observe("join-strings", row, { status: { usedBy, requests: next } });
}

/**
 * Simulates a machine that runs the join command; two if it has several uses and needs approval.
 */
function whoComes(world: World, row: Row): void {
  if (row["approval"] !== true) {
    world.later(COMES_MILLIS, () => comes(world, row.id, nextName(world), "192.0.2.210"));
    return;
  }
  for (let i = 0; i < Math.min(MOST_WAIT, Number(row["uses"])); i += 1) {
    world.later(COMES_MILLIS * (i + 1), () => asks(world, row.id, i));
  }
}

function asks(world: World, id: string, i: number): void {
  const row = world.find("join-strings", id);
  if (row === undefined || world.bends.frozen) {
    return;
  }
  const { usedBy, requests } = row["status"] as Status;
  const keyPin = hex(world.chance, 64);
  const fingerprint = (keyPin.slice(0, 20).match(/.{4}/g) ?? []).join(" ");
  const from = `192.0.2.${210 + i}`;
  const name = i === 0 ? nextName(world) : "";
  const hour = new Date(world.now().getTime() + 3_600_000).toISOString();
  const request = {
    id: uuid(world.chance),
    name,
    roles: row["roles"] as string[],
    links: [{ number: 0, address: from, priority: 10, local: null, ipv6: null }],
    keyPin,
    fingerprint,
    from,
    expiresAt: hour < String(row["expiresAt"]) ? hour : String(row["expiresAt"]),
    decision: "waiting" as const,
    decidedBy: "",
  };
  world.observe("join-strings", row, { status: { usedBy, requests: [...requests, request] } });
  world.event(
    "notice",
    "join_waiting",
    `join-strings/${id}`,
    `A machine at ${from} asks to join as ${request.roles.join()}${name && ` '${name}'`}; ` +
      `its key is ${fingerprint}. Approve or reject it.`,
  );
}

/** Joins an approved machine, unless it has been rejected since. */
function letIn(world: World, id: string, request: string): void {
  const row = world.find("join-strings", id);
  const { usedBy, requests } = (row?.["status"] ?? { usedBy: [], requests: [] }) as Status;
  const asked = requests.find((r) => r.id === request && r.decision === "approved");
  if (row !== undefined && asked !== undefined) {
    world.observe("join-strings", row, {
      status: { usedBy, requests: requests.filter((r) => r !== asked) },
    });
    comes(world, id, asked.name || nextName(world), asked.from);
  }
}

/** Adds a node as Joining, and makes it Ready after a delay. */
function comes(world: World, id: string, name: string, address: string): void {
  const row = world.find("join-strings", id);
  if (row === undefined || world.bends.frozen) {
    return;
  }
  const node = addNode(
    world,
    {
      name,
      roles: row["roles"] as string[],
      zone: "",
      address,
      memory: 2,
      rate: 1e5,
      online: 0,
      cpu: 0.03,
      trafficBytes: 0,
    },
    0,
    "Joining",
  );
  const { usedBy, requests } = row["status"] as Status;
  world.observe("join-strings", row, { status: { usedBy: [...usedBy, node.id], requests } });
  world.later(JOINS_MILLIS, () => {
    const now = world.find("nodes", node.id);
    if (now !== undefined) {
      world.observe("nodes", now, { status: { ...(now["status"] as object), state: "Ready" } });
    }
  });
}

function nextName(world: World): string {
  return `node-${world.rows("nodes").length + 1}`;
}
