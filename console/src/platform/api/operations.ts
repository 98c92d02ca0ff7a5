/** Looks up what an operation of the API takes and returns, by its path and method. */
import type { Paths } from "./schema";

export type Path = keyof Paths;
export type Method = "GET" | "POST" | "PUT" | "PATCH" | "DELETE";

/** The paths that have the method, and whose answer to it is an `A`. */
export type PathFor<M extends Method, A = unknown> = {
  [P in Path]: Paths[P] extends Record<M, { answer: A }> ? P : never;
}[Path];

type Lookup<P extends Path, M extends Method, Part extends string, Absent> = P extends Path
  ? Paths[P] extends Record<M, Record<Part, infer T>>
    ? T
    : Absent
  : never;

type DeepReadonly<T> = { readonly [K in keyof T]: DeepReadonly<T[K]> };

export type QueryOf<P extends Path, M extends Method> = Lookup<P, M, "query", undefined>;
export type BodyOf<P extends Path, M extends Method> = DeepReadonly<
  Lookup<P, M, "body", undefined>
>;
export type AnswerOf<P extends Path, M extends Method> = Lookup<P, M, "answer", never>;
export type ItemOf<P extends Path> = AnswerOf<P, "GET"> extends { items: (infer T)[] } ? T : never;

/**
 * `T`, if it has no field that `Shape` lacks. The API refuses unknown fields, but TypeScript
 * reports them only in an object literal, not in a variable or a spread.
 */
export type Exact<T, Shape> = T & NoInfer<Known<T, Shape>>;

type Known<T, Shape> = unknown extends Shape
  ? T
  : T extends Blob
    ? T
    : T extends readonly (infer Item)[]
      ? readonly Known<Item, Field<Shape, number>>[]
      : {
          [K in keyof T]: [Field<Shape, K>] extends [never] ? never : Known<T[K], Field<Shape, K>>;
        };

type Field<Shape, K> = Shape extends unknown ? (K extends keyof Shape ? Shape[K] : never) : never;
