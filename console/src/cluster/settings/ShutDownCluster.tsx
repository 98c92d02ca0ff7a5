import { useState } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useForm } from "~/platform/forms/useForm";
import { useOperation } from "~/platform/operations/useOperation";
import { Button } from "~/platform/ui/Button";
import { Card, CardHead } from "~/platform/ui/Card";
import styles from "~/platform/ui/settings.module.css";

/** The button that powers all machines of this cluster off. */
export function ShutDownCluster() {
  const [open, setOpen] = useState(false);
  const reason = useWriteReason("topology");
  return (
    <Card>
      <CardHead
        title="Shut this cluster down"
        text="Stops all workloads, replicates their volumes, and powers all machines off."
      />
      <div className={styles["form"]}>
        <Button
          look="danger"
          reason={reason}
          className={styles["submit"]}
          onClick={() => setOpen(true)}
        >
          Shut down…
        </Button>
      </div>
      {open ? <Confirm onClose={() => setOpen(false)} /> : null}
    </Card>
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
