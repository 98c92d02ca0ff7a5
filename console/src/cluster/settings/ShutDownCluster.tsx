import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useForm } from "~/platform/forms/useForm";
import { useOperation } from "~/platform/operations/useOperation";
import { DangerCard } from "./DangerCard";

/** The button that powers all machines of this cluster off. */
export function ShutDownCluster() {
  return (
    <DangerCard
      title="Shut this cluster down"
      text="Stops all workloads, replicates their volumes, and powers all machines off."
      button="Shut down…"
      renderDialog={(onClose) => <Confirm onClose={onClose} />}
    />
  );
}

function Confirm({ onClose }: { onClose(): void }) {
  const form = useForm("ShutdownRequest");
  const action = useOperation(sender("POST", apiPath("nodes:shutdown")), onClose);
  return (
    <FormDialog
      scope="topology"
      title="Power off all machines"
      description="Covey cannot power them on again. Do that at your provider or on site, in any order."
      submit="Power off"
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Check name="force" label="Leave out the nodes that are not ready or cannot power off" />
    </FormDialog>
  );
}
