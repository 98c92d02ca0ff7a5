import { type Cluster, idOf } from "./cluster.ts";

/**
 * A machine that has the join command in that text. Each call runs the command once, and returns
 * `joined` or the code of the refusal. The node starts a second after it has joined.
 */
export function joinCommand(cluster: Cluster, text: string | null, name: string, from: string) {
  const joinString = /covey1-[\w-]+/.exec(text ?? "")?.[0];
  const machine = { joinString, id: idOf(name || "nameless"), name, from };
  return async () => (await cluster.control<{ result: string }>("join", machine)).result;
}
