import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { call, planRemoval } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import { useDialog } from "~/platform/navigation/useDialog";
import { FormDialog } from "~/platform/forms/FormDialog";
import { PlanView } from "~/platform/forms/PlanView";
import { useAction } from "~/platform/forms/useAction";
import { useItems } from "~/platform/live/hooks";
import { Button } from "~/platform/ui/Button";
import { Notice } from "~/platform/ui/Notice";
import { Skeleton } from "~/platform/ui/Skeleton";
import { Switch } from "~/platform/ui/Switch";
import { BackupSchedule } from "~/cluster/backups/BackupSchedule";
import { DangerCard } from "./DangerCard";

const NO_BACKUP = "The final backup needs a destination and a passphrase.";

/** The button that deletes the cluster these pages belong to. */
export function DeleteCluster() {
  const self = useItems("clusters").items.find((c) => c.self);
  return (
    <DangerCard
      title="Delete this cluster"
      text="Writes a final backup and stops Covey on every node. The machines keep running."
      button="Delete cluster…"
      renderDialog={(onClose) => (self ? <PlanDialog name={self.name} onClose={onClose} /> : null)}
    />
  );
}

/** Shows the plan, then starts the operation that asks for the confirmation code. */
function PlanDialog(props: { name: string; onClose(): void }) {
  const { show } = useDialog();
  const [force, setForce] = useState(false);
  const [scheduling, setScheduling] = useState(false);
  const queries = useQueryClient();
  const path = apiPath("/v1/clusters/self");
  const plan = useQuery({
    queryKey: ["plan", path, force],
    queryFn: ({ signal }) => planRemoval(path, { force }, signal),
    gcTime: 0,
    retry: false,
  });
  const action = useAction(
    (_: undefined, requestId: string) =>
      call(path, { method: "DELETE", query: { force }, requestId }),
    (operation) => {
      props.onClose();
      show("operation", operation.id);
    },
  );
  const refusal = plan.data?.refusal;
  const noBackup = refusal?.code === "no_backup_place";
  if (scheduling) {
    return (
      <BackupSchedule
        saved={undefined}
        onSaved={() => void queries.invalidateQueries()}
        onClose={() => setScheduling(false)}
      />
    );
  }
  return (
    <FormDialog
      scope="topology"
      title={`Delete ${props.name}`}
      description="Nothing is deleted until you enter the confirmation code."
      submit="Request the code"
      action={action}
      reason={noBackup ? NO_BACKUP : plan.data ? refusal?.detail : "The plan has not loaded."}
      onClose={props.onClose}
    >
      {plan.isPending ? <Skeleton rows={2} /> : null}
      {plan.isError ? <Notice tone="bad">{asProblem(plan.error).detail}</Notice> : null}
      {plan.data && !noBackup ? <PlanView plan={plan.data} /> : null}
      {noBackup ? (
        <Notice
          tone="warn"
          action={
            <Button size="small" onClick={() => setScheduling(true)}>
              Set up backups…
            </Button>
          }
        >
          {NO_BACKUP}
        </Notice>
      ) : null}
      {force || refusal?.code === "nodes_unreachable" ? (
        <Switch label="Proceed without the unreachable nodes" checked={force} onChange={setForce} />
      ) : null}
    </FormDialog>
  );
}
