import type { JoinRequest, JoinString, Node } from "~/api/types/cluster";
import { plural, sentence, who } from "~/util/words";

/** A machine that has asked to be let in, and with which join string. */
export interface Asked {
  string: JoinString;
  request: JoinRequest;
}

/** Who has asked with these join strings and still counts: those that wait first. Pure. */
export function askedWith(strings: readonly JoinString[], now: number): Asked[] {
  return strings
    .flatMap((string) => string.status.requests.map((request) => ({ string, request })))
    .filter(({ request }) => Date.parse(request.expiresAt) > now)
    .toSorted((a, b) => rank(a) - rank(b) || (a.request.expiresAt < b.request.expiresAt ? -1 : 1));
}

function rank({ request }: Asked): number {
  return request.decision === "waiting" ? 0 : 1;
}

export function waiting(asked: readonly Asked[]): number {
  return asked.filter(({ request }) => request.decision === "waiting").length;
}

/** The nodes that came with a join string, in the order in which they came. */
export function cameWith(string: JoinString, nodes: readonly Node[]): Node[] {
  return string.status.usedBy.flatMap((id) => nodes.find((node) => node.id === id) ?? []);
}

/** What a person calls it. */
export function titleOf(request: JoinRequest): string {
  return request.name === "" ? `Machine at ${request.from}` : request.name;
}

export function rolesOf(roles: readonly string[]): string {
  return roles.map(sentence).join(" and ");
}

/** What was decided and what comes of it; undefined while it waits. */
export function outcomeOf(request: JoinRequest): string | undefined {
  switch (request.decision) {
    case "approved":
      return `Approved by ${who(request.decidedBy)}. It comes in when it asks the next time.`;
    case "rejected":
      return (
        `Rejected by ${who(request.decidedBy)}. Its join command ends; who runs the line again ` +
        "asks again. Revoke the join string to keep them out."
      );
    case "waiting":
      return undefined;
  }
}

/** How a join string stands with approval, in a word or three. */
export function approvalOf(string: JoinString, now: number): string {
  const count = waiting(askedWith([string], now));
  if (!string.approval) {
    return "Not needed";
  }
  return count === 0 ? "Needed" : `${plural(count, "machine")} ${count === 1 ? "waits" : "wait"}`;
}
