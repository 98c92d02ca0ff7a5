import { call } from "~/platform/api/client";
import type { AnswerOf, BodyOf } from "~/platform/api/operations";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { User } from "~/platform/api/types/vpn";

export type BulkRequest = BodyOf<"users:bulk", "POST">;
export type BulkResult = AnswerOf<"users:bulk", "POST">;
export type BulkItem = BulkResult["items"][number];

/** Some users, or all that a filter of the API selects; without one, everybody. */
export type Selected = { users: readonly User[] } | { filter: string | undefined };
export type Selection = Selected & { count: number };

/** A change in the requests that it needs, and the number of its items if it has several. */
export interface BulkChange {
  parts: readonly [BulkRequest, ...BulkRequest[]];
  items?: number;
}

/**
 * Returns a write to a selection. With its revision, a user is changed only as seen, and only once.
 */
export function changeOf(write: BulkRequest, selection: Selected): BulkChange {
  const selected =
    "users" in selection
      ? { items: selection.users.map(({ name, revision }) => ({ name, revision })) }
      : { filter: selection.filter || "name!=" };
  return { parts: [{ ...write, ...selected }] };
}

/** Tries the first items of a change. */
export async function preview({ parts, items }: BulkChange): Promise<BulkResult> {
  const result = await call(apiPath("users:bulk"), {
    method: "POST",
    query: { plan: true, background: true },
    body: parts[0],
  });
  return parts.length > 1 && items ? { ...result, waiting: items - result.items.length } : result;
}

/**
 * Hands a change to the master, which answers with its result or with an operation. If a part is
 * refused or the signal aborts, nothing is changed.
 */
export async function start(
  { parts }: BulkChange,
  previewed: BulkResult,
  requestId: string,
  signal: AbortSignal,
): Promise<BulkResult> {
  const send = (part: BulkRequest, index: number, operation?: string) => {
    signal.throwIfAborted();
    const revision = part.filter === undefined ? undefined : previewed.revision;
    return call(apiPath("users:bulk"), {
      method: "POST",
      query: { background: true },
      body: { ...part, revision, operation, more: index < parts.length - 1 },
      requestId: `${requestId}-${index}`,
    });
  };
  const first = await send(parts[0], 0);
  const id = first.operation?.id;
  try {
    for (const [index, part] of parts.slice(1).entries()) {
      await send(part, index + 1, id);
    }
  } catch (error) {
    if (id !== undefined && (signal.aborted || asProblem(error).status === 400)) {
      await call(apiPath("operations/{operation}:cancel", id), { method: "POST" });
    }
    throw error;
  }
  return first;
}
