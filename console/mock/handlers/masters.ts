import { type Handler, type Reply, Refusal, need, ok, planned } from "../answers.ts";
import { stage } from "../seed/story.ts";
import { view } from "../views.ts";
import type { Row, World } from "../world.ts";

const STAGES = [
  "Copy the database to the new master",
  "Promote it to a voter",
  "Transfer leadership",
  "Wait for the nodes to reconnect",
  "Demote the old master to a worker",
];
const CODE = "12345678";

export const add: Handler = ({ world, body }) => {
  const row = need(world, "nodes", String(body["node"]));
  const roles = [...new Set(["master", ...(row["roles"] as string[])])];
  return ok(view(world, "nodes", world.update("nodes", row, { roles })));
};

export const remove: Handler = ({ world, query }, id = "") => {
  const row = need(world, "nodes", id);
  const masters = world.rows("nodes").filter((n) => (n["roles"] as string[]).includes("master"));
  const refusal =
    masters.length === 3
      ? {
          code: "less_tolerant",
          detail:
            `Without master '${row.name}' the cluster could ` +
            "lose 0 more instead of 1. Add another master first, or use --force.",
        }
      : undefined;
  if (query.get("plan") === "true") {
    const effects = [
      `Node '${row.name}' goes on as a worker; its copy of the database and the keys of a master ` +
        "are deleted there.",
      "The cluster has one master less; it may lose 0 more instead of 1.",
    ];
    return planned({ removes: [], effects, ...(refusal ? { refusal } : {}) });
  }
  if (refusal && query.get("force") !== "true") {
    throw new Refusal(409, refusal.code, refusal.detail);
  }
  world.update("nodes", row, { roles: ["worker"] });
  return { status: 204 };
};

/** Starts a master swap that waits for its confirmation code. */
export function swap(world: World, actor: string, to: Row): Reply {
  const from = world.find("nodes", world.leader);
  const operation = world.create("operations", {
    name: `master-swap-${world.revision}`,
    type: "master-swap",
    subject: `${from?.name ?? ""} to ${to.name}`,
    actor,
    attempt: 1,
    cancelled: false,
    parameters: { node: to.id, from: from?.id ?? "" },
    confirmation: {
      until: new Date(world.now().getTime() + 600_000).toISOString(),
      triesLeft: 5,
      given: false,
    },
    status: {
      state: "AwaitingCode",
      attempt: 1,
      stages: STAGES.map((s) => stage(s, "Pending", "")),
      log: [],
      result: "",
    },
  });
  return { status: 202, body: operation };
}

export const confirm: Handler = ({ world, body }, id = "") => {
  const row = need(world, "operations", id);
  const confirmation = row["confirmation"] as { until: string; triesLeft: number };
  if (body["code"] !== CODE) {
    const triesLeft = confirmation.triesLeft - 1;
    world.update("operations", row, { confirmation: { ...confirmation, triesLeft } });
    throw new Refusal(
      403,
      "wrong_code",
      `Wrong code for operation '${row.name}'. It may be tried ${triesLeft} more times.`,
    );
  }
  const status = row["status"] as Record<string, unknown>;
  return ok(
    world.update("operations", row, {
      confirmation: { ...confirmation, given: true },
      status: {
        ...status,
        state: "Running",
        stages: STAGES.map((s, i) => stage(s, i === 0 ? "Running" : "Pending", "")),
        log: ["the code was given"],
      },
    }),
  );
};
