import { get, set } from "react-hook-form";
import { type FieldSchema, REQUESTS, type Requests } from "~/platform/api/schema";
import type { Codec } from "./codecs";

export type RequestName = keyof Requests;

/** A request's fields as a form holds them: all are present, and an empty number is null. */
export type Values<B> = { [K in keyof B]-?: Value<NonNullable<B[K]>> };

type Value<T> = [T] extends [number]
  ? number | null
  : [T] extends [string | boolean]
    ? T
    : [T] extends [readonly unknown[]]
      ? Readonly<T>
      : string extends keyof T
        ? T
        : Values<T>;

export type Initial<V> = {
  [K in keyof V]?: (V[K] extends readonly unknown[] ? V[K] : Initial<V[K]>) | null;
};

/** The descriptions of a request's fields, by their paths. */
export type Schema = Readonly<Record<string, FieldSchema | undefined>>;

/** A field that a form shows now. Only those are sent. */
export interface ShownField {
  name: string;
  value: unknown;
  clears?: boolean | undefined;
  /** The API's names whose refusals appear at this field. */
  refusals: readonly string[];
}

const EMPTY: Readonly<Record<string, unknown>> = {
  string: "",
  boolean: false,
  array: [],
  object: {},
};

/** Takes each field from `initial`, or else its default from the API, or else leaves it empty. */
export function valuesOf(request: RequestName, initial: object): Record<string, unknown> {
  const values = {};
  for (const [name, field] of Object.entries(REQUESTS[request])) {
    set(values, name, get(initial, name) ?? field.default ?? EMPTY[field.type ?? ""] ?? null);
  }
  return values;
}

/**
 * Builds a request from the shown fields. With `before`, it is a merge patch of those that differ.
 * Without it, fields that are empty or have their default are left to the API.
 */
export function requestBody(schema: Schema, shown: Iterable<ShownField>, before?: object): object {
  const body = {};
  for (const { name, value, clears } of shown) {
    const field = schema[name];
    const implied = before
      ? same(value, get(before, name))
      : value === "" || same(value, field?.default);
    const absent = value === undefined || (value === null && !(clears && before));
    if (field !== undefined && !absent && !implied) {
      set(body, name, clears && value === "" ? null : value);
    }
  }
  return body;
}

/** Says why the API's description of a field rules a value out; undefined if it does not. */
export function violation(
  field: FieldSchema,
  value: unknown,
  codec?: Codec<unknown>,
): string | undefined {
  const { minimum, maximum } = field;
  const show = (bound: number) => codec?.format(bound) || String(bound);
  const range =
    minimum === undefined || maximum === undefined
      ? undefined
      : `A number from ${show(minimum)} to ${show(maximum)}.`;
  if (isUnreadable(value)) {
    const example =
      codec?.inputMode === "decimal" ? "A number such as 0.5 or 2." : "A whole number.";
    return codec?.error ?? range ?? example;
  }
  if (typeof value === "number" && (value < (minimum ?? value) || value > (maximum ?? value))) {
    return range ?? "This number is out of range.";
  }
  return field.required && (value === "" || value === null) ? REQUIRED : undefined;
}

export const REQUIRED = "This field is required.";

/** Whether a codec could not parse the value, or a part of it. */
export function isUnreadable(value: unknown): boolean {
  return typeof value === "object" && value !== null
    ? Object.values(value).some(isUnreadable)
    : Number.isNaN(value);
}

export function same(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

/** A field's description as a sentence. Some of the API's are only a phrase. */
export function helpOf({ description = "" }: FieldSchema): string {
  return description.replace(/^./, (first) => first.toUpperCase()).replace(/([^.])$/, "$1.");
}
