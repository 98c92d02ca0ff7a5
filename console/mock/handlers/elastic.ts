import { type Handler, checkMatch, checkName, invalid, refused, need, ok } from "../answers.ts";
import { addElastic, sized } from "../seed/elastic.ts";
import { stage } from "../seed/story.ts";
import { view } from "../views.ts";
import type { Row, World } from "../world.ts";
import { type Scale, checkScale, within } from "./scale.ts";

/** Creates an elastic cluster whose instances become healthy after a short delay. */
export const createElastic: Handler = ({ world, body, actor }) => {
  const { name: _, cloud, image: said, flavor, provider: __, bastionImage: ___, ...rest } = body;
  const name = checkName(world, "clusters", body["name"]);
  const port = Number(body["port"] ?? 0);
  if (port < 1) {
    throw invalid("port", "a number from 1 to 65535", String(port));
  }
  const place = cloud ? need(world, "clouds", String(cloud)) : undefined;
  const minSize = Number(body["minSize"] ?? 1);
  const more = {
    ...rest,
    environment: Object.keys(body["environment"] ?? {}),
    userData: Boolean(body["userData"]),
    minSize,
    maxSize: Number(body["maxSize"] ?? minSize),
    instancePort: Number(body["instancePort"] ?? 0) || port,
    flavorName: place ? String(flavor) : need(world, "flavors", String(flavor)).name,
  };
  checkScale({ fixedSize: 0, scaleBy: "cpu", schedules: [], ...more, cloud: place?.id ?? "" });
  checkBastion(body, place);
  const image = place
    ? { id: String(said), name: String(said) }
    : need(world, "images", String(said));
  const row = addElastic(world, name, { image, port, place, more });
  return { status: 202, body: rollout(world, row, actor) };
};

const ACCESS = ["backendNetwork", "keypair"];

/** Simulates scaling: the size jumps straight to what the load needs. */
export const simulate: Handler = ({ world, body }, _, id = "") => {
  const { elastic } = need(world, "clusters", id) as unknown as { elastic: Scale };
  const scale = { ...elastic, ...body } as Scale & { load: { minute: number; work: number }[] };
  checkScale(scale);
  const [, capacity = "1"] = scale.scaleBy.split(":");
  const changes = scale.load.flatMap(({ minute, work }, index) => {
    const size = within(scale, Math.ceil(work / Number(capacity) / 0.45));
    const last = scale.load[index - 1];
    return last?.work === work
      ? []
      : [{ seconds: minute * 60 + 30, size, why: "They are busy, more than 70 %." }];
  });
  return ok({ size: scale.minSize, changes });
};

/** Updates an elastic cluster: replaces all instances at once, or resizes it. */
export const changeCluster: Handler = (call, _, id = "") => {
  const { world, body, actor } = call;
  const row = need(world, "clusters", id);
  checkMatch(call, row);
  const before = row["elastic"] as Scale & { size: number; decisions: object[] };
  if (ACCESS.some((name) => name in body)) {
    const elastic = { ...before, ...body };
    checkBastion(elastic, undefined);
    world.update("clusters", row, { elastic: sized(row.name, elastic, before.size) });
    return { status: 202, body: rollout(world, row, actor) };
  }
  if (body["image"] === undefined) {
    return ok(view(world, "clusters", resize(world, row, { ...before, ...body })));
  }
  const { id: image, name: imageName } = need(world, "images", String(body["image"]));
  const limits = { ...(before as { rollout?: object }).rollout, ...(body["rollout"] as object) };
  const elastic = sized(row.name, { ...before, image, imageName, rollout: limits }, before.size);
  world.update("clusters", row, { elastic });
  return { status: 202, body: rollout(world, row, actor) };
};

function resize(world: World, row: Row, next: Scale & { size: number; decisions: object[] }): Row {
  checkScale(next);
  const { size: from, decisions } = next;
  const to = within(next, from);
  const at = world.now().toISOString();
  const why = next.fixedSize === 0 ? "Its bounds are others now." : "You said so.";
  const elastic = {
    ...next,
    decisions: to === from ? decisions : [{ at, from, to, why }, ...decisions],
  };
  return world.update("clusters", row, { elastic: sized(row.name, elastic, to) });
}

function checkBastion(body: Record<string, unknown>, place: Row | undefined): void {
  if (body["createBastion"] !== true) {
    return;
  }
  if (!body["keypair"]) {
    throw refused("keypair", "is required to log in to the bastion.");
  }
  if (!body["backendNetwork"] && place === undefined) {
    throw refused("backendNetwork", "is required for the bastion to connect to.");
  }
}

function rollout(world: World, cluster: Row, actor: string): Row {
  return world.create("operations", {
    name: `cluster-rollout-${world.revision}`,
    type: "cluster-rollout",
    subject: cluster.name,
    actor,
    attempt: 1,
    cancelled: false,
    parameters: { cluster: cluster.id },
    status: {
      state: "Succeeded",
      attempt: 1,
      stages: [stage("The instances are healthy", "Succeeded", "")],
      log: [],
      result: "All instances are healthy.",
    },
  });
}
