import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useDialog } from "~/platform/navigation/useDialog";
import { useTimeZone } from "~/platform/live/useTimeZone";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useCreate } from "~/platform/forms/useCreate";
import { useForm } from "~/platform/forms/useForm";
import { UserFields, expiryIn } from "./UserFields";

export default function NewUser({ onClose }: { onClose(): void }) {
  const zone = useTimeZone();
  // The first expiry date depends on the time zone, which may arrive after the form has opened.
  return <UserForm key={zone} zone={zone} onClose={onClose} />;
}

function UserForm({ zone, onClose }: { zone: string; onClose(): void }) {
  const { show } = useDialog();
  const form = useForm("CreateUserRequest", { expiresAt: expiryIn(30, zone) });
  const action = useCreate("users", sender("POST", apiPath("users")), (user) =>
    show("user-link", user.id),
  );
  return (
    <FormDialog title="New user" submit="Create user" form={form} action={action} onClose={onClose}>
      <UserFields />
    </FormDialog>
  );
}
