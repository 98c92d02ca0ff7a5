import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Instance } from "~/platform/api/types/instance";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import { useWorkers } from "~/guests/volumes/VolumeFields";

/** Chooses the worker on which an instance continues after a restore of the cluster. */
export default function UnblockInstance(props: { item: Instance; onClose(): void }) {
  const { item, onClose } = props;
  const form = useForm("RecoverInstanceRequest");
  const recover = sender("POST", apiPath("instances/{instance}:recover", item.id));
  const action = useAction(recover, onClose);
  return (
    <FormDialog
      title={`Choose the worker of ${item.name}`}
      description={item.status.why}
      submit="Continue there"
      action={action}
      form={form}
      onClose={onClose}
    >
      <form.Select
        name="from"
        label="Continue on"
        none="Choose a worker"
        choices={useWorkers("")}
      />
      <p>If it leaves {item.status.nodeName}, an outdated copy of its disk there is deleted.</p>
    </FormDialog>
  );
}
