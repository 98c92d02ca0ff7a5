import type { ReactNode } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Session } from "~/platform/api/types/work";
import { Button } from "~/platform/ui/Button";
import { FormFrame } from "~/platform/forms/FormFrame";
import { useAction, wrongPassword } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";

/** Changes the current user's password. */
export function PasswordForm(props: {
  name: string;
  className: string | undefined;
  submitClassName: string | undefined;
  /** Called with the updated session. */
  onDone(session: Session | undefined): void;
  children?: ReactNode;
}) {
  const form = useForm("ChangePasswordRequest", {}, { again: "" });
  const action = useAction(sender("POST", apiPath("/v1/session:password")), (session) => {
    form.reset();
    props.onDone(session);
  });
  const wrong = wrongPassword(action.problem);
  const footer = (
    <>
      <Button look="primary" type="submit" busy={action.busy} className={props.submitClassName}>
        Change password
      </Button>
      {props.children}
    </>
  );
  return (
    <FormFrame
      className={props.className}
      form={form}
      action={action}
      shown={wrong !== undefined}
      footer={footer}
    >
      {/* Password managers need the user name to save the new password. */}
      <input type="hidden" name="username" autoComplete="username" value={props.name} />
      <form.Text
        name="old"
        label="Current password"
        type="password"
        autoComplete="current-password"
        error={wrong}
      />
      <form.Text
        name="new"
        alias="password"
        label="New password"
        type="password"
        autoComplete="new-password"
        hint="At least 10 characters."
      />
      <form.Text
        name="again"
        label="New password again"
        type="password"
        autoComplete="new-password"
        validate={(again) =>
          again === form.values.new ? undefined : "The passwords do not match."
        }
      />
    </FormFrame>
  );
}
