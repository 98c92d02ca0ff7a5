import { QuotaFields } from "./EditQuota";
import { useState } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Admin } from "~/platform/api/types/work";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import type { Closes } from "~/platform/kinds/kind";
import { Once } from "~/cluster/settings/Once";
import { ROLE_CHOICES } from "./roleChoices";

export function NewAdmin({ onClose }: Closes) {
  const form = useForm("CreateAdminRequest", { role: "viewer" });
  const [made, setMade] = useState<Admin & { password?: string }>();
  const action = useAction(
    sender("POST", apiPath("/v1/admins")),
    (answer: NonNullable<typeof made>) =>
      answer.password === undefined ? onClose() : setMade(answer),
  );
  if (made?.password !== undefined) {
    return <NewPassword name={made.name} password={made.password} onClose={onClose} />;
  }
  return (
    <FormDialog
      title="New administrator"
      submit="Create"
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Text name="name" label="Name" autoCapitalize="none" />
      <form.Select name="role" label="Role" choices={ROLE_CHOICES} />
      {form.values.role === "reseller" ? <QuotaFields /> : null}
      <form.Text
        name="password"
        label="Password"
        type="password"
        autoComplete="new-password"
        optional
        hint="Leave it empty to have one made, which must be changed at the first log-in."
      />
    </FormDialog>
  );
}

/** Shows the temporary password that Covey has made for an administrator. */
export function NewPassword({
  name,
  password,
  onClose,
}: Closes & { name: string; password: string }) {
  return (
    <Once
      title={`Password of ${name}`}
      name="Copy password"
      secret={password}
      text={`Give it to ${name}, who must change it at the next log-in.`}
      onClose={onClose}
    />
  );
}
