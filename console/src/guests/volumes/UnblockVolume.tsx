import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Volume } from "~/platform/api/types/instance";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import { useWorkers } from "./VolumeFields";

interface Props {
  item: Volume;
  onClose(): void;
}

/** Takes the decision that a blocked volume waits for. */
export default function UnblockVolume(props: Props) {
  return props.item.status.blockedBy === "restore" ? (
    <ChooseCopy {...props} />
  ) : (
    <AcceptLoss {...props} />
  );
}

function AcceptLoss({ item, onClose }: Props) {
  const action = useAction(
    sender("POST", apiPath("instances/{instance}:failover", item.instance), { destroyData: true }),
    onClose,
  );
  return (
    <FormDialog
      title={`Start ${item.instanceName} from its replica`}
      description={item.status.why}
      submit="Accept the loss and start"
      action={action}
      onClose={onClose}
    >
      <p>The missing writes stay on the lost worker, in a volume of their own.</p>
    </FormDialog>
  );
}

function ChooseCopy({ item, onClose }: Props) {
  const form = useForm("RecoverVolumeRequest");
  const action = useAction(sender("POST", apiPath("volumes/{volume}:recover", item.id)), onClose);
  return (
    <FormDialog
      title={`Choose the copy of ${item.name}`}
      description={item.status.why}
      submit="Use this copy"
      action={action}
      form={form}
      onClose={onClose}
    >
      <form.Select
        name="from"
        label="Use the copy on"
        none="Choose a worker"
        choices={useWorkers(item.pool)}
      />
      <p>Other copies with writes of their own are kept as volumes.</p>
    </FormDialog>
  );
}
