import { type Handler, ok } from "../answers.ts";
import { stage } from "../seed/story.ts";
import type { Row, World } from "../world.ts";

const TO = "s3://aurora-backups/covey";
const DAY = 86_400_000;
const STAGES = ["Write the backup", "Store the backup", "Delete old ones"];

/** Lists the nightly backups and those that were started through the API. */
export const list: Handler = ({ world }) => {
  const made = world.rows("operations").filter((row) => row["type"] === "backup" && isDone(row));
  const last = new Date(world.now().getTime() - DAY / 3);
  const times = [
    ...made.map((row) => new Date(row.createdAt)),
    ...[0, 1, 2].map((day) => new Date(last.getTime() - day * DAY)),
  ].toSorted((a, b) => b.getTime() - a.getTime());
  const newest = times[0] ?? last;
  return ok({
    to: TO,
    everyHours: 24,
    keep: 7,
    endpoint: "https://s3.example.org",
    region: "us-east-1",
    lastGoodAt: newest.toISOString(),
    nextAt: new Date(newest.getTime() + DAY).toISOString(),
    error: "",
    items: times.map((at) => ({
      name: `covey-5f1c0a9e-${at.toISOString().replaceAll(/[-:]|\.\d+/g, "")}.backup`,
      savedAt: at.toISOString(),
      bytes: 2_431_907,
    })),
  });
};

export const save: Handler = ({ world, actor }) => {
  const operation = world.create("operations", {
    name: `backup-${world.revision}`,
    type: "backup",
    subject: TO,
    actor,
    attempt: 1,
    cancelled: false,
    parameters: {},
    status: status("Running"),
  });
  world.later(400, () => finish(world, operation.id));
  return { status: 202, body: operation };
};

function finish(world: World, id: string): void {
  const row = world.find("operations", id);
  if (row !== undefined) {
    world.observe("operations", row, { status: status("Succeeded") });
  }
}

function status(state: string) {
  return { state, attempt: 1, stages: STAGES.map((s) => stage(s, state, "")), log: [], result: "" };
}

function isDone(row: Row): boolean {
  return (row["status"] as { state: string }).state === "Succeeded";
}
