import { call } from "~/platform/api/client";
import type { AnswerOf, BodyOf } from "~/platform/api/operations";
import { apiPath } from "~/platform/api/paths";
import type { User } from "~/platform/api/types/vpn";

export type BulkRequest = BodyOf<"users:bulk", "POST">;
export type BulkItem = AnswerOf<"users:bulk", "POST">["items"][number];

const ITEMS_PER_REQUEST = 500;

/** With its revision, a user is changed only as previewed, and only once. */
export const target = ({ name, revision }: User) => ({ name, revision });

/** All users that match a filter of the API; without one, everybody. */
export async function matching(filter: string) {
  const found: ReturnType<typeof target>[] = [];
  let next: string | undefined;
  do {
    const page = await call(apiPath("users"), {
      query: { filter: filter || undefined, continue: next },
    });
    found.push(...page.items.map(target));
    next = page.continue || undefined;
  } while (next !== undefined);
  return found;
}

/** Sends a request in parts, and returns the result for each user. */
export async function sendBulk(
  request: BulkRequest,
  plan: boolean,
  requestId: string,
): Promise<BulkItem[]> {
  const results: BulkItem[] = [];
  for (let from = 0; from < (request.items?.length ?? 1); from += ITEMS_PER_REQUEST) {
    const answer = await call(apiPath("users:bulk"), {
      method: "POST",
      query: { plan },
      body: { ...request, items: request.items?.slice(from, from + ITEMS_PER_REQUEST) },
      requestId: `${requestId}-${from}`,
    });
    results.push(...answer.items);
  }
  return results;
}

/** All users as CSV. Excel needs the byte order mark to read UTF-8. */
export async function exportCsv(): Promise<string> {
  let file = "\uFEFF";
  let next: string | undefined;
  do {
    const page = await call(apiPath("users:csv"), { query: { continue: next } });
    file += page.csv;
    next = page.next;
  } while (next !== undefined);
  return file;
}
