import { type ReactNode, useCallback } from "react";
import { callUnchecked } from "~/api/client";
import type { BodyOf } from "~/api/operations";
import type { ApiPath } from "~/api/paths";
import type { Meta } from "~/api/types/shared";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError, useAction } from "~/forms/useAction";
import { useFields } from "~/forms/useFields";
import { TextField } from "~/ui/Field";
import { showToast } from "~/ui/toasts";

interface Value {
  value: string;
  onChange(value: string): void;
  error: string | undefined;
}

/** A creation form with a name and one other field. */
export function NewPart<P extends "keypairs" | "networks">(props: {
  title: string;
  submit: string;
  /** An example name. */
  placeholder: string;
  path: ApiPath<P>;
  /** The API name of the other field, which is omitted if it is empty. */
  field: keyof BodyOf<P, "POST"> & string;
  children(value: Value): ReactNode;
  onClose(): void;
  onDone(): void;
}) {
  const { path, field, onDone } = props;
  const [fields, set] = useFields({ name: "", value: "" });
  const send = useCallback(
    (body: Record<string, string>, requestId: string) =>
      callUnchecked<Meta>(path, { method: "POST", body, requestId }),
    [path],
  );
  const done = useCallback(
    (made: Meta) => {
      showToast(`${made.name} is created`);
      onDone();
    },
    [onDone],
  );
  const action = useAction(send, done);
  const value = fields.value.trim();
  return (
    <FormDialog
      title={props.title}
      submit={props.submit}
      action={action}
      fields={["name", field]}
      onSubmit={() =>
        void action.run({ name: fields.name.trim(), ...(value === "" ? {} : { [field]: value }) })
      }
      onClose={props.onClose}
    >
      <TextField
        label="Name"
        placeholder={props.placeholder}
        value={fields.name}
        onChange={set("name")}
        error={fieldError(action.problem, "name")}
      />
      {props.children({
        value: fields.value,
        onChange: set("value"),
        error: fieldError(action.problem, field),
      })}
    </FormDialog>
  );
}
