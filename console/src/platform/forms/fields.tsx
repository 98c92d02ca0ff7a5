import { type ReactNode, useLayoutEffect, useRef, useState } from "react";
import {
  type FieldPath,
  type FieldPathValue,
  type FieldValues,
  get,
  useController,
} from "react-hook-form";
import { Check, CheckList } from "~/platform/ui/CheckList";
import { TextArea, type TextAreaProps, TextField, type TextFieldProps } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import type { Choice } from "~/platform/ui/Select";
import { SelectField } from "~/platform/ui/SelectField";
import { Switch } from "~/platform/ui/Switch";
import { sentence } from "~/platform/util/words";
import { type Codec, DATE_ERROR, TRIMMED, VERBATIM, WHOLE, listOf } from "./codecs";
import { useFormScope } from "./formContext";
import { REQUIRED, type ShownField, helpOf, isUnreadable, same, violation } from "./request";
import { fieldError } from "./useAction";

import { hasThousands } from "~/platform/util/bytes";

const COMMA_ERROR = "This comma can be read in two ways. Write 1000 or 1.5 without one.";

interface Bound<P, T> {
  /** The field's path in the request, such as `server.port`. */
  name: P;
  /** Shows the API's description of the field as its hint. */
  help?: boolean;
  hint?: ReactNode;
  /** Replaces every other error. */
  error?: string | undefined;
  /** Another name under which the API refuses this field. */
  alias?: string;
  /** Is shown and sent instead of the form's own value. */
  value?: T;
  validate?(value: T): string | undefined;
  onChange?(value: T): void;
}

interface Option<T> extends Omit<Choice<string>, "value"> {
  value: T;
}

/** Labels and hints for the values of an enum. Other values are shown as the API spells them. */
export type Labels<T> = { [K in T & string]?: string | readonly [label: string, hint: string] };

type Own<Props> = Omit<Props, keyof Bound<never, never> | "ref">;
type TextProps<P, T> = Bound<P, T> & Own<TextFieldProps> & { as?: Codec<T> };
type AreaProps<P, T> = Bound<P, T> & Own<TextAreaProps> & { as?: Codec<T> };
type SwitchProps<P> = Bound<P, boolean> & { label: string; disabled?: boolean };
type CheckProps<P> = Bound<P, boolean> & { label: ReactNode };
type FixedProps<P, T> = { name: P; value: T | undefined; showsError?: boolean };
type SelectProps<P, T> = Bound<P, T> & {
  label: string;
  placeholder?: string;
  /** The label of a first option that leaves the field empty. */
  none?: string | undefined;
  /** Defaults to the values of the API's enum. */
  choices?: readonly Option<T>[];
  labels?: Labels<T>;
};
type ChecksProps<P, T> = Bound<P, readonly T[]> &
  Pick<SelectProps<P, T>, "label" | "choices" | "labels"> & { all?: string };
type Item<T> = T extends readonly (infer Each)[] ? Each : never;

/** The inputs of a form with the values `V`. The compiler checks their names and value types. */
export interface Inputs<V extends FieldValues> {
  Text<P extends FieldPath<V>>(props: TextProps<P, FieldPathValue<V, P>>): ReactNode;
  Area<P extends FieldPath<V>>(props: AreaProps<P, FieldPathValue<V, P>>): ReactNode;
  Select<P extends FieldPath<V>>(props: SelectProps<P, FieldPathValue<V, P>>): ReactNode;
  Checks<P extends FieldPath<V>>(props: ChecksProps<P, Item<FieldPathValue<V, P>>>): ReactNode;
  Switch(props: SwitchProps<FieldPath<V>>): ReactNode;
  Check(props: CheckProps<FieldPath<V>>): ReactNode;
  /** Sends a value without an input of its own. With `showsError`, the caller shows its refusal. */
  Fixed<P extends FieldPath<V>>(props: FixedProps<P, FieldPathValue<V, P>>): ReactNode;
}

/** Makes a field part of the request for as long as it is rendered. */
function useShown(field: ShownField): void {
  const { shown } = useFormScope().form.core;
  useLayoutEffect(() => {
    shown.add(field);
    return () => void shown.delete(field);
  });
}

/** Connects an input to the form's value, the API's rules for it, and the API's refusals. */
function useBinding<T>(props: Bound<string, T>, codec?: Codec<T>) {
  const { name } = props;
  const { form, problem } = useFormScope();
  const schema = form.core.schema[name] ?? {};
  const validate = (own: T) =>
    violation(schema, props.value ?? own, codec) ?? props.validate?.(props.value ?? own);
  const { field, fieldState } = useController({
    name,
    control: form.core.control,
    rules: { validate },
  });
  const value: T = props.value ?? field.value;
  const refusals = props.alias === undefined ? [name] : [name, props.alias];
  useShown({ name, value, clears: codec?.clears, refusals });
  return {
    value,
    hint: props.help ? helpOf(schema) : props.hint,
    error:
      props.error ??
      fieldState.error?.message ??
      refusals.map((each) => fieldError(problem, each)).find(Boolean),
    onChange(next: T) {
      // In the form of an event, because a map of variables may have a key named "target".
      field.onChange({ target: { value: next } });
      props.onChange?.(next);
    },
  };
}

/** Binds a text input. It keeps the text as it was typed until the value is set from outside. */
function useText<P extends TextProps<string, unknown> | AreaProps<string, unknown>>(
  props: P,
  text: Codec<string>,
  separator: string,
) {
  const { name, as, help: _help, alias: _alias, validate, ...input } = props;
  const { schema, initial } = useFormScope().form.core;
  const byType: Record<string, Codec<unknown>> = { integer: WHOLE, array: listOf(separator) };
  const codec: Codec<unknown> = as ?? byType[schema[name]?.type ?? ""] ?? text;
  // An empty number is not sent, so erasing one would silently keep it.
  const kept = as === undefined && !props.optional && get(initial, name) !== null;
  const bound = useBinding(
    {
      ...props,
      validate: (value: unknown) => (kept && value === null ? REQUIRED : validate?.(value)),
    },
    codec,
  );
  const [typed, setTyped] = useState<{ text: string; value: unknown }>();
  const formatted = isUnreadable(bound.value) ? "" : codec.format(bound.value);
  return {
    inputMode: codec.inputMode,
    ...input,
    ...bound,
    error:
      bound.error && isUnreadable(bound.value) && hasThousands(typed?.text ?? "")
        ? COMMA_ERROR
        : bound.error,
    value: typed !== undefined && same(typed.value, bound.value) ? typed.text : formatted,
    onChange(next: string) {
      const value = codec.parse(next);
      setTyped({ text: next, value });
      bound.onChange(value);
    },
  };
}

function useOptions(
  props: Pick<SelectProps<string, unknown>, "name" | "choices" | "labels">,
): readonly Option<unknown>[] {
  const values = useFormScope().form.core.schema[props.name]?.enum ?? [];
  return (
    props.choices ??
    values.map((value) => {
      const [label = value, hint] = [props.labels?.[value] ?? sentence(value)].flat();
      return { value, label, hint };
    })
  );
}

function TextInput(props: TextProps<string, unknown>) {
  const input = useRef<HTMLInputElement>(null);
  // The browser reports a date that it cannot read as an empty field.
  const validate = (value: unknown) =>
    input.current?.validity.badInput ? DATE_ERROR : props.validate?.(value);
  const text = useText(
    { ...props, validate },
    props.type === "password" ? VERBATIM : TRIMMED,
    ", ",
  );
  return <TextField {...text} name={props.name} ref={input} />;
}

function AreaInput(props: AreaProps<string, unknown>) {
  return <TextArea {...useText(props, VERBATIM, "\n")} />;
}

function SelectInput(props: SelectProps<string, unknown>) {
  const { value, onChange, ...bound } = useBinding(props);
  const none = props.none === undefined ? [] : [{ value: "", label: props.none }];
  const options = [...none, ...useOptions(props)];
  return (
    <SelectField
      {...bound}
      label={props.label}
      placeholder={props.placeholder}
      value={String(value)}
      choices={options.map((option) => ({ ...option, value: String(option.value) }))}
      onChange={(key) => onChange(options.find((option) => String(option.value) === key)?.value)}
    />
  );
}

function ChecksInput(props: ChecksProps<string, string>) {
  const { value, onChange, error } = useBinding(props);
  const items = useOptions(props).map((option) => ({ ...option, value: String(option.value) }));
  return (
    <CheckList
      label={props.label}
      all={props.all}
      items={items}
      chosen={value}
      onChange={onChange}
      error={error}
    />
  );
}

function SwitchInput(props: SwitchProps<string>) {
  const { value, onChange, hint, error } = useBinding(props);
  return (
    <Switch
      label={props.label}
      disabled={props.disabled}
      hint={error ? <span role="alert">{error}</span> : hint}
      checked={value}
      onChange={onChange}
    />
  );
}

function CheckInput(props: CheckProps<string>) {
  const { value, onChange, error } = useBinding(props);
  return (
    <>
      <Check label={props.label} checked={value} onChange={onChange} />
      {error ? (
        <Notice tone="bad" live>
          {error}
        </Notice>
      ) : null}
    </>
  );
}

function FixedValue({ name, value, showsError }: FixedProps<string, unknown>) {
  useShown({ name, value, refusals: showsError ? [name] : [] });
  return null;
}

export const INPUTS = {
  Text: TextInput,
  Area: AreaInput,
  Select: SelectInput,
  Checks: ChecksInput,
  Switch: SwitchInput,
  Check: CheckInput,
  Fixed: FixedValue,
};
