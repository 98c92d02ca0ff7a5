import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { FormDialog } from "~/platform/forms/FormDialog";
import { RouteFields } from "./RouteFields";
import { useCreate } from "~/platform/forms/useCreate";
import { useForm } from "~/platform/forms/useForm";

export default function NewRoute({ onClose }: { onClose(): void }) {
  const form = useForm("CreateRouteRequest");
  const action = useCreate("routes", sender("POST", apiPath("routes")), onClose);
  return (
    <FormDialog
      scope="topology"
      title="New route"
      description="A pool of inbounds: one line in the user's app. While empty it is not shown."
      submit="Create route"
      form={form}
      action={action}
      onClose={onClose}
    >
      <RouteFields />
    </FormDialog>
  );
}
