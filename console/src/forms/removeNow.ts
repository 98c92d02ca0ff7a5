import { call, newRequestId } from "~/api/client";
import type { PathFor } from "~/api/operations";
import type { ApiPath } from "~/api/paths";
import { asProblem } from "~/api/problem";
import { tell, warn } from "~/ui/toasts";

/** Removes one of a list without asking, for what is easily made again, and says how it went. */
export async function removeNow(
  name: string,
  path: ApiPath<PathFor<"DELETE">>,
  done: () => void,
): Promise<void> {
  try {
    await call(path, { method: "DELETE", requestId: newRequestId() });
    tell(`${name} is removed`);
    done();
  } catch (refusal) {
    warn(`${name} is kept`, asProblem(refusal).detail);
  }
}
