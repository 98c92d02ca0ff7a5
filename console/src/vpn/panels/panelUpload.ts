import { call, newRequestId } from "~/platform/api/client";
import type { BodyOf } from "~/platform/api/operations";
import { apiPath } from "~/platform/api/paths";
import { ApiProblem } from "~/platform/api/problem";
import type { ImportReport } from "~/platform/api/types/vpn";

export type ImportRequest = BodyOf<"imports/{upload}:run", "POST">;

const PART_BYTES = 256 * 1024;

/** Uploads the files in parts, and returns the upload's id. */
export async function uploadFiles(
  files: readonly File[],
  onProgress: (share: number) => void,
  signal: AbortSignal,
): Promise<string> {
  const id = newRequestId();
  const total = files.reduce((sum, file) => sum + file.size, 1);
  let sent = 0;
  try {
    for (const file of files) {
      for (let offset = 0; offset === 0 || offset < file.size; offset += PART_BYTES) {
        const body = file.slice(offset, offset + PART_BYTES);
        await call(apiPath("imports/{upload}/files/{file}", id, file.name), {
          method: "PUT",
          query: { offset },
          body,
          signal,
        });
        sent += body.size;
        onProgress(sent / total);
      }
    }
    return id;
  } catch (error) {
    await discardUpload(id);
    throw error;
  }
}

/** Runs the importer to its end. The master holds each read until then, or for ten seconds. */
export async function runImport(id: string, body: ImportRequest): Promise<ImportReport> {
  await call(apiPath("imports/{upload}:run", id), { method: "POST", body });
  for (;;) {
    const run = await call(apiPath("imports/{upload}", id));
    if (run.report) {
      return run.report;
    }
    if (!run.running) {
      throw new ApiProblem(400, "import_failed", run.error);
    }
  }
}

/** Deletes the files. If that fails, the master does it within an hour. */
export async function discardUpload(id: string): Promise<void> {
  await call(apiPath("imports/{upload}", id), { method: "DELETE" }).catch(() => {});
}
