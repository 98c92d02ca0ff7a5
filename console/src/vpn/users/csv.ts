import { call } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import { warn } from "~/platform/ui/toasts";
import { saveFile } from "~/platform/util/saveFile";
import type { BulkChange, BulkRequest, Selected } from "./bulk";

/** The line with the column of names, which may be below a title. */
const HEADER = /^(.*[,;\t])?[ "\u00a0]*name[ "\u00a0]*([,;\t]|$)/im;
const MOST_TITLE_CHARS = 4096;
const MOST_ROWS = 2000;
const MOST_CHARS = 400_000;
const NUMBERS_PER_FILTER = 100;

/**
 * Cuts a file between its rows into requests, each under the names of the columns. The master reads
 * them.
 */
export function csvChange(file: string): BulkChange {
  const header = file.slice(
    0,
    rowEnd(file, HEADER.exec(file.slice(0, MOST_TITLE_CHARS))?.index ?? 0),
  );
  let at = header.length;
  let rows = 0;
  const next = (): BulkRequest => {
    const start = at;
    const rowsBefore = rows;
    for (; at < file.length && rows - rowsBefore < MOST_ROWS && at - start < MOST_CHARS; rows++) {
      at = rowEnd(file, at);
    }
    return { action: "csv", csv: header + file.slice(start, at), rowsBefore };
  };
  const parts: [BulkRequest, ...BulkRequest[]] = [next()];
  while (file.charAt(at) !== "") {
    parts.push(next());
  }
  return { parts, items: rows };
}

/**
 * A row that is too long for a request has an unclosed quote, which the master reports from its
 * beginning.
 */
function rowEnd(file: string, start: number): number {
  const limit = Math.min(file.length, start + MOST_CHARS);
  let quoted = false;
  for (let at = start; at < limit; at++) {
    const char = file[at];
    quoted = char === '"' ? !quoted : quoted;
    if (!quoted && (char === "\n" || (char === "\r" && file[at + 1] !== "\n"))) {
      return at + 1;
    }
  }
  return limit;
}

/** Saves users as a file. Excel needs the byte order mark to read UTF-8. */
export function exportCsv(selection: Selected): void {
  readCsv(selection).then(
    (file) => saveFile("users.csv", `\uFEFF${file}`),
    (error: unknown) => warn("The users are not exported", asProblem(error).detail),
  );
}

async function readCsv(selection: Selected): Promise<string> {
  let file = "";
  for (const filter of filtersOf(selection)) {
    let next: string | undefined;
    do {
      const page = await call(apiPath("users:csv"), {
        query: { filter, limit: 5000, continue: next },
      });
      file += file === "" || next !== undefined ? page.csv : page.csv.slice(rowEnd(page.csv, 0));
      next = page.next;
    } while (next !== undefined);
  }
  return file;
}

function filtersOf(selection: Selected): (string | undefined)[] {
  if (!("users" in selection)) {
    return [selection.filter];
  }
  const numbers = selection.users.map((user) => user.number);
  return Array.from(
    { length: Math.ceil(numbers.length / NUMBERS_PER_FILTER) },
    (_, i) =>
      `number=${numbers.slice(i * NUMBERS_PER_FILTER, (i + 1) * NUMBERS_PER_FILTER).join("|")}`,
  );
}
