import { useState } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Project } from "~/platform/api/types/cluster";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useOperation } from "~/platform/operations/useOperation";
import { SelectField } from "~/platform/ui/SelectField";

interface Props {
  item: Project;
  onClose(): void;
}

const ACTIONS = {
  stop: {
    verb: "Stop",
    description: "What you stop stays stopped until you start or deploy the project. Data stays.",
  },
  restart: {
    verb: "Restart",
    description: "Instances restart one at a time. A service with only one is interrupted.",
  },
} as const;

export function StopProject(props: Props) {
  return <ControlProject action="stop" {...props} />;
}

export function RestartProject(props: Props) {
  return <ControlProject action="restart" {...props} />;
}

function ControlProject({ action, item, onClose }: Props & { action: keyof typeof ACTIONS }) {
  const [service, setService] = useState("");
  const { verb, description } = ACTIONS[action];
  const operation = useOperation(
    sender("POST", apiPath(`projects/{project}:${action}`, item.name)),
  );
  return (
    <FormDialog
      title={`${verb} ${item.name}`}
      description={description}
      submit={verb}
      scope="guests"
      action={operation}
      onSubmit={() => operation.run({ services: service === "" ? [] : [service] })}
      onClose={onClose}
    >
      <SelectField
        label="Service"
        value={service}
        choices={[
          { value: "", label: "All" },
          ...item.services.map(({ name }) => ({ value: name, label: name })),
        ]}
        onChange={setService}
      />
    </FormDialog>
  );
}
