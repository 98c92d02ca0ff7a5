import { useState } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Volume } from "~/api/types/instance";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError, useAction } from "~/forms/useAction";
import { SelectField } from "~/ui/SelectField";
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
      fields={[]}
      onSubmit={() => void action.run(undefined)}
      onClose={onClose}
    >
      <p>The missing writes stay on the lost worker, in a volume of their own.</p>
    </FormDialog>
  );
}

function ChooseCopy({ item, onClose }: Props) {
  const [from, setFrom] = useState("");
  const action = useAction(sender("POST", apiPath("volumes/{volume}:recover", item.id)), onClose);
  return (
    <FormDialog
      title={`Choose the copy of ${item.name}`}
      description={item.status.why}
      submit="Use this copy"
      action={action}
      fields={["from"]}
      onSubmit={() => void action.run({ from })}
      onClose={onClose}
    >
      <SelectField
        label="Use the copy on"
        value={from}
        choices={[{ value: "", label: "Choose a worker" }, ...useWorkers(item.pool)]}
        onChange={setFrom}
        error={fieldError(action.problem, "from")}
      />
      <p>Other copies with writes of their own are kept as volumes.</p>
    </FormDialog>
  );
}
