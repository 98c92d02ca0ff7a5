import { type Handler, Refusal, need, ok, page } from "../answers.ts";
import { connectAgain } from "./connect.ts";
import { checkServer } from "./nodes.ts";

export const listOperations: Handler = ({ world }) => page(world, world.rows("operations"));
export const oneOperation: Handler = ({ world }, id = "") => ok(need(world, "operations", id));
export const listEvents: Handler = ({ world }) => page(world, world.rows("events"));

export const retryOperation: Handler = ({ world, body }, id = "") => {
  const row = need(world, "operations", id);
  return ok(connectAgain(world, row, checkServer(body["server"])));
};

export const cancelOperation: Handler = ({ world }, id = "") => {
  const row = need(world, "operations", id);
  const status = row["status"] as { state: string };
  if (!["Running", "Pending", "AwaitingCode"].includes(status.state)) {
    throw new Refusal(409, "ended", "The operation has already ended.");
  }
  return ok(
    world.observe("operations", row, {
      status: { ...status, state: "Cancelled", result: "Cancelled." },
    }),
  );
};
