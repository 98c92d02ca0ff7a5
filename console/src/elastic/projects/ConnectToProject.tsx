import { useState } from "react";
import type { Project } from "~/platform/api/types/cluster";
import { CopyLine } from "~/platform/ui/Copy";
import { Dialog, DialogBody } from "~/platform/ui/Dialog";
import { Fact, Facts } from "~/platform/ui/Facts";
import { SelectField } from "~/platform/ui/SelectField";

/** Shows the commands that lead from the user's machine into a service. */
export default function ConnectToProject({ item, onClose }: { item: Project; onClose(): void }) {
  const names = item.services.filter(({ type }) => type !== "job").map(({ name }) => name);
  const [service, setService] = useState(names[0] ?? "");
  return (
    <Dialog
      title={`Connect to ${item.name}`}
      description="Run these on your machine."
      onClose={onClose}
    >
      <DialogBody>
        <SelectField
          label="Service"
          value={service}
          choices={names.map((name) => ({ value: name, label: name }))}
          onChange={setService}
        />
        <Facts>
          <Fact name="A shell">
            <CopyLine
              name="Copy the command for a shell"
              text={`covey project exec ${item.name} ${service}`}
              wrap
            />
          </Fact>
          <Fact name="A port">
            <CopyLine
              name="Copy the command for a port"
              text={`covey project forward ${item.name} ${service} PORT`}
              wrap
            />
          </Fact>
        </Facts>
      </DialogBody>
    </Dialog>
  );
}
