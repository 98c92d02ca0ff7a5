import type * as api from "~/platform/api/schema";

/**
 * What every resource answers with, flat beside its own fields. Times are RFC 3339, bytes are
 * integers.
 */
export type Meta = Pick<
  api.User,
  "id" | "name" | "generation" | "createdAt" | "labels" | "revision" | "conditions"
>;

export type Permission = api.Admin["role"];

/** What a removal would do (`?plan=true`). */
export type Plan = Pick<api.Plan, "removes" | "effects" | "destroys" | "refusal">;

export interface PlanLine {
  kind: string;
  id: string;
  name: string;
}
