import type * as api from "../schema";

/**
 * What every resource answers with, flat beside its own fields. Times are RFC 3339, bytes are
 * integers.
 */
export type Meta = Pick<
  api.User,
  "id" | "name" | "generation" | "createdAt" | "labels" | "revision"
>;

export type Permission = api.Admin["role"];

/** What a removal would do (`?plan=true`). The OpenAPI document has no schema with `refusal`. */
export interface Plan {
  removes: PlanLine[];
  /** Sentences about what happens besides: routes that become empty, who is connected. */
  effects: string[];
  /** Present when the removal would be refused. */
  refusal?: { code: string; detail: string };
}

export interface PlanLine {
  kind: string;
  id: string;
  name: string;
}
