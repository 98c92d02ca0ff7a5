import { useState } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { NewJoinString } from "~/platform/api/types/cluster";
import { useLive } from "~/platform/live/hooks";
import { FieldRow } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { FormDialog } from "~/platform/forms/FormDialog";
import { JoinCommand } from "./JoinCommand";
import { ALL_PURPOSES, PurposeField } from "~/cluster/servers/PurposeField";
import { ROLES } from "./roles";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";

const LIFETIMES = [
  { value: 3600, label: "1 hour" },
  { value: 86_400, label: "1 day" },
  { value: 604_800, label: "7 days" },
];

const USES = [
  { value: 1, label: "1 machine" },
  { value: 5, label: "Up to 5 machines" },
  { value: 25, label: "Up to 25 machines" },
];

/** Creates a join string and waits for nodes to join with it. */
export default function AddNode({ onClose }: { onClose(): void }) {
  const form = useForm("CreateJoinStringRequest", {
    role: "worker",
    purposes: ALL_PURPOSES,
    ttlSeconds: 3600,
    uses: 1,
  });
  const { store } = useLive();
  const [made, setMade] = useState<NewJoinString>();
  const action = useAction(sender("POST", apiPath("join-strings")), (answer) => {
    // The secret stays in this dialog and out of the store.
    const { joinString: _line, command: _command, ...string } = answer;
    store.put("join-strings", string);
    setMade(answer);
  });
  if (made !== undefined) {
    return <JoinCommand made={made} onClose={onClose} />;
  }
  return (
    <FormDialog
      scope="topology"
      title="Join with a command"
      description="Creates a command to paste on the new machine. No SSH access is needed."
      submit="Create command"
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Select name="role" label="Role" choices={ROLES} />
      {form.values.role === "worker" ? <PurposeField /> : null}
      <FieldRow>
        <form.Select name="ttlSeconds" label="Expires after" choices={LIFETIMES} />
        <form.Select name="uses" label="Uses" choices={USES} />
      </FieldRow>
      <form.Text
        name="cidr"
        label="Allowed source network"
        optional
        mono
        autoCapitalize="none"
        placeholder="10.0.0.0/8"
        hint="Leave empty to allow any address."
      />
      <form.Switch
        name="approval"
        label="Require approval for each machine"
        hint="It waits until an administrator has compared its key and approves it."
      />
      <Notice tone="info">
        The command contains a secret. It is shown once, and you can revoke it under Settings.
      </Notice>
    </FormDialog>
  );
}
