import { type Handler, ok } from "../answers.ts";
import { stage } from "../seed/story.ts";

const DAY = 86_400_000;
const STAGES = ["The nodes are asked for new keys", "They show certificates of them"];

/** Lists one certificate for each node, and the CA's. */
export const list: Handler = ({ world }) => {
  const now = world.now().getTime();
  const at = (days: number) => new Date(now + days * DAY).toISOString();
  const issuer = "CN=Covey authority 7d21f0a4,O=aurora";
  const nodes = world.rows("nodes").map((row) => ({
    use: "node",
    node: row.id,
    name: row.name,
    subject: `CN=${row.id},O=aurora`,
    issuer,
    issuedAt: at(-0.3),
    expiresAt: at(0.7),
    keyPin: digest(row.id),
    fingerprint: digest(`${row.id} certificate`),
    state: "valid",
  }));
  const authority = {
    use: "authority",
    node: "",
    name: "",
    subject: issuer,
    issuer,
    issuedAt: at(-40),
    expiresAt: at(3612),
    keyPin: digest("authority"),
    fingerprint: digest("authority certificate"),
    state: "valid",
  };
  return ok({ items: [authority, ...nodes], revision: world.revision });
};

export const rotate: Handler = ({ world, actor }) => {
  const operation = world.create("operations", {
    name: `key-rotation-${world.revision}`,
    type: "key-rotation",
    subject: "all nodes",
    actor,
    attempt: 1,
    cancelled: false,
    parameters: {},
    status: status("Running"),
  });
  world.later(400, () => {
    const row = world.find("operations", operation.id);
    if (row !== undefined) {
      world.observe("operations", row, { status: status("Succeeded") });
    }
  });
  return { status: 202, body: operation };
};

function status(state: string) {
  return { state, attempt: 1, stages: STAGES.map((s) => stage(s, state, "")), log: [], result: "" };
}

/** A deterministic fake digest. */
function digest(text: string): string {
  let hash = 7;
  for (const letter of text) {
    hash = (hash * 31 + (letter.codePointAt(0) ?? 0)) % 0xffff_fffb;
  }
  return hash.toString(16).padStart(8, "0").repeat(8);
}
