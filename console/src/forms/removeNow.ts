import { call, newRequestId } from "~/api/client";
import type { PathFor } from "~/api/operations";
import type { ApiPath } from "~/api/paths";
import { asProblem } from "~/api/problem";
import { showToast, warn } from "~/ui/toasts";

/** Deletes an easily recreated item without confirmation, and shows the result in a toast. */
export async function removeNow(
  name: string,
  path: ApiPath<PathFor<"DELETE">>,
  done: () => void,
): Promise<void> {
  try {
    await call(path, { method: "DELETE", requestId: newRequestId() });
    showToast(`${name} is removed`);
    done();
  } catch (refusal) {
    warn(`${name} is kept`, asProblem(refusal).detail);
  }
}
