import type { JoinRequest, JoinString, Node } from "~/platform/api/types/cluster";
import { plural, sentence, who } from "~/platform/util/words";

/** A join request and its join string. */
export interface Asked {
  string: JoinString;
  request: JoinRequest;
}

/** The unexpired requests of these join strings, undecided ones first. */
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

/** The nodes that joined with a join string, in joining order. */
export function joinedWith(string: JoinString, nodes: readonly Node[]): Node[] {
  return string.status.usedBy.flatMap((id) => nodes.find((node) => node.id === id) ?? []);
}

/** A request's display name. */
export function titleOf(request: JoinRequest): string {
  return request.name === "" ? `Machine at ${request.from}` : request.name;
}

export function rolesOf(roles: readonly string[]): string {
  return roles.map(sentence).join(" and ");
}

/** Describes the decision on a request; undefined while there is none. */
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

/** A short label for a join string's approval state. */
export function approvalOf(string: JoinString, now: number): string {
  const count = waiting(askedWith([string], now));
  if (!string.approval) {
    return "Not needed";
  }
  return count === 0 ? "Needed" : `${plural(count, "machine")} ${count === 1 ? "waits" : "wait"}`;
}
