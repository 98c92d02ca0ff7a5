import { apiPath } from "~/platform/api/paths";
import type { User } from "~/platform/api/types/vpn";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useEdit } from "~/platform/forms/useEdit";
import { useEditForm } from "~/platform/forms/useForm";
import { UserFields } from "./UserFields";

export default function EditUser({ item, onClose }: { item: User; onClose(): void }) {
  const form = useEditForm("UpdateUserRequest", {
    ...item,
    holdSeconds: item.expiresAt ? null : item.holdSeconds,
  });
  const edit = useEdit("users", item, apiPath("users/{user}", item.id), onClose);
  return (
    <FormDialog
      title={`Edit ${item.name}`}
      submit="Save"
      form={form}
      action={edit}
      onClose={onClose}
    >
      <UserFields />
    </FormDialog>
  );
}
