import { type FormEvent, type ReactNode, useMemo } from "react";
import type { ApiProblem } from "~/platform/api/problem";
import { FormContext } from "./formContext";
import { FormProblem } from "./FormProblem";
import type { Action } from "./useAction";
import type { Submission } from "./useForm";

/** What a form sends, and how. `onSubmit` is needed unless the action takes the form's body. */
export type Sending<B, I> = {
  /** Without a form, there is nothing to fill in, and the body is undefined. */
  form?: Submission<B>;
  action: Action<I>;
  onSubmit?(body: B): unknown;
  /** Whether the caller shows the action's problem itself. */
  shown?: boolean;
  children?: ReactNode;
} & NoInfer<[B] extends [I] ? unknown : { onSubmit: unknown }>;

/** Gives the fields inside their form and its last refusal. */
export function FormScope(props: {
  form: Submission<unknown>;
  problem: ApiProblem | undefined;
  children: ReactNode;
}) {
  const { form, problem } = props;
  const scope = useMemo(() => ({ form, problem }), [form, problem]);
  return <FormContext value={scope}>{props.children}</FormContext>;
}

/** A `form` element: the fields, then the refusal if no field shows it, then the `footer`. */
export function FormFrame<I, B = undefined>(
  props: Sending<B, I> & { id?: string; className: string | undefined; footer?: ReactNode },
) {
  const { form, action, children } = props;
  const send = props.onSubmit ?? (action.run as (body: unknown) => unknown);

  function submit(event: FormEvent) {
    event.preventDefault();
    if (form === undefined) {
      send(undefined as B);
    } else {
      form.submit(send);
    }
  }

  return (
    <form id={props.id} className={props.className} onSubmit={submit} noValidate>
      {form ? (
        <FormScope form={form} problem={action.problem}>
          {children}
        </FormScope>
      ) : (
        children
      )}
      <FormProblem
        problem={props.shown ? undefined : action.problem}
        fields={[...(form?.core.shown ?? [])].flatMap((field) => field.refusals)}
        onAgain={() => void action.again()}
        onOverwrite={action.overwrite}
      />
      {props.footer}
    </form>
  );
}
