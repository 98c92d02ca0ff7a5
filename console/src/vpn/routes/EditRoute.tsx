import { apiPath } from "~/platform/api/paths";
import type { Route } from "~/platform/api/types/vpn";
import { FormDialog } from "~/platform/forms/FormDialog";
import { RouteFields } from "./RouteFields";
import { useEdit } from "~/platform/forms/useEdit";
import { useEditForm } from "~/platform/forms/useForm";

export default function EditRoute({ item, onClose }: { item: Route; onClose(): void }) {
  const form = useEditForm("UpdateRouteRequest", item);
  const edit = useEdit("routes", item, apiPath("routes/{route}", item.id), onClose);
  return (
    <FormDialog
      scope="topology"
      title={`Edit ${item.name}`}
      submit="Save"
      form={form}
      action={edit}
      onClose={onClose}
    >
      <RouteFields />
    </FormDialog>
  );
}
