import { type Handler, checkName, refused, need, planned } from "../answers.ts";
import { stage } from "../seed/story.ts";
import { createElastic } from "./elastic.ts";
import { createNode } from "./nodes.ts";

/** Links a cluster at once. Creating one over SSH is simulated like connecting a node. */
export const addCluster: Handler = (call) => {
  const { world, body, actor } = call;
  if (body["image"] !== undefined) {
    return createElastic(call);
  }
  if (body["server"] !== undefined) {
    return createNode(call);
  }
  const link = body["link"] as { address: string; caDigest: string; token: string } | undefined;
  if (link === undefined || !link.token.startsWith("covey_")) {
    throw refused("link.token", "must be an API token.");
  }
  const name = checkName(world, "clusters", body["name"] ?? "lisbon");
  world.create("clusters", {
    name,
    self: false,
    profileTitle: "",
    supportUrl: "",
    firewallPorts: [],
    caDigest: link.caDigest.replace("sha256:", ""),
    status: { state: "Active", why: "", warnings: [] },
    counts: { masters: 1, workers: 1, inbounds: 1, routes: 1, users: 1, online: 0 },
    link: {
      addresses: [link.address.replace("https://", "")],
      reached: true,
      seenAt: world.now().toISOString(),
      awaySince: null,
    },
  });
  const operation = world.create("operations", {
    name: `cluster-link-${world.revision}`,
    type: "cluster-link",
    subject: name,
    actor,
    attempt: 1,
    cancelled: false,
    parameters: {},
    status: {
      state: "Succeeded",
      attempt: 1,
      stages: [stage("Check the connection", "Succeeded", "")],
      log: [],
      result: "",
    },
  });
  return { status: 202, body: operation };
};

export const letGo: Handler = ({ world, query }, _, id) => {
  const row = need(world, "clusters", id ?? "");
  if (row["elastic"] !== undefined) {
    if (query.get("plan") === "true") {
      return planned({
        removes: [{ kind: "cluster", id: row.id, name: row.name }],
        effects: ["Its instances end, and what is on their disks is deleted."],
      });
    }
    world.delete("clusters", row);
    return { status: 204 };
  }
  const forget = query.get("forget") === "true";
  if (query.get("plan") === "true") {
    return planned({
      removes: forget ? [{ kind: "cluster", id: row.id, name: row.name }] : [],
      effects: [
        "Its nodes go on, with their users and their own console; nothing is changed there.",
        forget ? "Its card goes." : "Its card stays, archived.",
      ],
    });
  }
  if (forget) {
    world.delete("clusters", row);
  } else {
    const why = "It is no longer asked from here; it goes on.";
    world.update("clusters", row, { status: { state: "Archived", why, warnings: [] } });
  }
  return { status: 204 };
};

/** Plans the deletion of the cluster itself, or starts it and waits for the code. */
export const deleteSelf: Handler = ({ world, query, actor }) => {
  if (query.get("plan") === "true") {
    return planned({
      removes: world.rows("nodes").map(({ id, name }) => ({ kind: "node", id, name })),
      effects: ["A final backup is written to /var/backups/covey."],
    });
  }
  const until = new Date(world.now().getTime() + 600_000).toISOString();
  const operation = world.create("operations", {
    name: `cluster-delete-${world.revision}`,
    type: "cluster-delete",
    subject: world.rows("clusters")[0]?.name,
    actor,
    attempt: 1,
    cancelled: false,
    parameters: {},
    confirmation: { until, triesLeft: 5, given: false },
    status: { state: "AwaitingCode", attempt: 1, stages: [], log: [], result: "" },
  });
  return { status: 202, body: operation };
};
