import type { Cluster } from "~/platform/api/types/cluster";
import { MountFields } from "~/guests/volumes/VolumeFields";
import { FieldRow } from "~/platform/ui/Field";
import { COMMAND } from "~/platform/forms/codecs";
import { useElasticForm } from "./useElasticForm";
import { VariablesField } from "~/guests/instances/VariablesField";
import { FormDialog } from "~/platform/forms/FormDialog";
import { HostPortsField } from "./HostPortsField";
import { useRollout } from "./useRollout";

/** Edits what an elastic cluster's containers run, and what they mount and publish. */
export default function WorkloadElastic({ item, onClose }: { item: Cluster; onClose(): void }) {
  const form = useElasticForm(item);
  const action = useRollout(item.id, onClose);
  const job = item.elastic?.job ?? false;
  const single = item.elastic?.maxSize === 1;
  return (
    <FormDialog
      title={`Command, variables and volumes of ${item.name}`}
      description={
        job
          ? "The next run uses these settings."
          : "A change is rolled out now, and is rolled back if it does not become healthy."
      }
      submit="Save"
      form={form}
      action={action}
      onSubmit={(patch) =>
        Object.keys(patch).length === 0
          ? onClose()
          : action.run({ ...patch, rolloutOverride: { mode: "rolling" } })
      }
      onClose={onClose}
    >
      <form.Text name="command" label="Command" as={COMMAND} optional mono />
      <form.Text name="entrypoint" label="Entry point" as={COMMAND} optional help mono />
      <FieldRow>
        <form.Text name="runAs" label="User" optional placeholder="the image's" />
        <form.Text name="workingDirectory" label="Directory" optional placeholder="the image's" />
      </FieldRow>
      <VariablesField names={item.elastic?.environment} />
      {job ? (
        <form.Text name="cron" label="Schedule" optional help placeholder="30 2 * * *" />
      ) : (
        <form.Text name="healthCommand" label="Health command" optional help mono />
      )}
      {single && !job ? <HostPortsField /> : null}
      {single ? <MountFields vm={false} shared /> : null}
    </FormDialog>
  );
}
