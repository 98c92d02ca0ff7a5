import { useState } from "react";
import {
  type FieldPath,
  type FieldPathValue,
  type FieldValues,
  useForm as useHookForm,
  useWatch,
} from "react-hook-form";
import { REQUESTS, type Requests } from "~/platform/api/schema";
import { INPUTS, type Inputs } from "./fields";
import { type FormCore, useFormScope } from "./formContext";
import {
  type Initial,
  type RequestName,
  type Schema,
  type ShownField,
  type Values,
  requestBody,
  valuesOf,
} from "./request";
import { fieldError } from "./useAction";

/** The part of a form that sends it. */
export interface Submission<B> {
  core: FormCore;
  /** The request that the shown fields make now. */
  body(): B;
  /** Checks the shown fields, and calls `send` if they are valid. */
  submit(send: (body: B) => void): void;
}

/** A form with the values `V`, which makes a request with the body `B`. */
export interface Form<V extends FieldValues, B = undefined> extends Inputs<V>, Submission<B> {
  values: V;
  initial: V;
  /** Whether any value differs from its initial one. */
  dirty: boolean;
  set<P extends FieldPath<V>>(name: P, value: FieldPathValue<V, P>): void;
  reset(): void;
}

type ValuesOf<N extends RequestName> = Values<Requests[N]>;

/**
 * A form for a request of the API, which supplies each field's type, bounds, default and choices.
 * `own` adds fields that the request does not have.
 */
export function useForm<N extends RequestName, Own extends object = object>(
  request: N,
  initial: Initial<ValuesOf<N>> = {},
  own?: Own,
): Form<ValuesOf<N> & Own, Requests[N]> {
  return useValues(() => ({ ...valuesOf(request, initial), ...own }), REQUESTS[request], false);
}

/** A form that sends only what differs from the resource as it was when the form opened. */
export function useEditForm<N extends RequestName, Own extends object = object>(
  request: N,
  resource: Initial<ValuesOf<N>>,
  own?: Own,
): Form<ValuesOf<N> & Own, Requests[N]> {
  return useValues(() => ({ ...valuesOf(request, resource), ...own }), REQUESTS[request], true);
}

/** A form whose fields are not those of a request's body. Read its `values` to send it. */
export function useLocalForm<V extends FieldValues>(initial: V): Form<V, object> {
  return useValues(() => initial, {}, false);
}

/** The form around a group of fields that several forms share, and its last refusal. */
export function useEnclosingForm<N extends RequestName, Own extends object = object>() {
  const { form, problem } = useFormScope();
  const error = (name: FieldPath<ValuesOf<N>>) => fieldError(problem, name);
  return { ...(form as Form<ValuesOf<N> & Own, Requests[N]>), problem, error };
}

function useValues<V extends FieldValues, B>(
  first: () => FieldValues,
  schema: Schema,
  patch: boolean,
): Form<V, B> {
  const [initial] = useState(first);
  const [shown] = useState(() => new Set<ShownField>());
  const { control, formState, handleSubmit, setValue, reset } = useHookForm({
    defaultValues: initial,
  });
  const body = () => requestBody(schema, shown, patch ? initial : undefined) as B;
  return {
    ...(INPUTS as unknown as Inputs<V>),
    core: { control, schema, initial, shown },
    values: useWatch({ control }) as V,
    initial: initial as V,
    dirty: formState.isDirty,
    set: (name: string, value: unknown) =>
      setValue(name, value, { shouldDirty: true, shouldValidate: name in formState.errors }),
    reset: () => reset(),
    body,
    submit: (send) => void handleSubmit(() => send(body()), focusInvalid)(),
  };
}

/**
 * In a long form, the field may be out of view or in a collapsed section. It is marked once the
 * errors have rendered.
 */
function focusInvalid(): void {
  setTimeout(() => {
    const field = document.querySelector<HTMLElement>('[aria-invalid="true"]');
    field?.closest("details")?.setAttribute("open", "");
    field?.focus();
  });
}
