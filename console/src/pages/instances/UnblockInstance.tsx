import { useState } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Instance } from "~/api/types/instance";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError, useAction } from "~/forms/useAction";
import { useWorkers } from "~/pages/volumes/VolumeFields";
import { SelectField } from "~/ui/SelectField";

/** Chooses the worker on which an instance continues after a restore of the cluster. */
export default function UnblockInstance(props: { item: Instance; onClose(): void }) {
  const { item, onClose } = props;
  const [from, setFrom] = useState("");
  const recover = sender("POST", apiPath("instances/{instance}:recover", item.id));
  const action = useAction(recover, onClose);
  return (
    <FormDialog
      title={`Choose the worker of ${item.name}`}
      description={item.status.why}
      submit="Continue there"
      action={action}
      fields={["from"]}
      onSubmit={() => void action.run({ from })}
      onClose={onClose}
    >
      <SelectField
        label="Continue on"
        value={from}
        choices={[{ value: "", label: "Choose a worker" }, ...useWorkers("")]}
        onChange={setFrom}
        error={fieldError(action.problem, "from")}
      />
      <p>If it leaves {item.status.nodeName}, an outdated copy of its disk there is deleted.</p>
    </FormDialog>
  );
}
