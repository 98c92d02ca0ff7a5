import { createContext, use } from "react";
import type { Control } from "react-hook-form";
import type { ApiProblem } from "~/platform/api/problem";
import type { Schema, ShownField } from "./request";

/** What the fields of one form share. */
export interface FormCore {
  control: Control;
  schema: Schema;
  initial: object;
  shown: Set<ShownField>;
}

export const FormContext = createContext<{
  form: { core: FormCore };
  problem: ApiProblem | undefined;
} | null>(null);

export function useFormScope() {
  const scope = use(FormContext);
  if (scope === null) {
    throw new Error("A field needs a FormDialog or a FormFrame above it.");
  }
  return scope;
}
