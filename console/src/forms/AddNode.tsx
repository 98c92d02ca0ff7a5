import { useCallback, useState } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { NewJoinString } from "~/api/types/cluster";
import { useLive } from "~/live/hooks";
import { FieldRow, TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { Notice } from "~/ui/Notice";
import { Switch } from "~/ui/Switch";
import { FormDialog } from "./FormDialog";
import { JoinCommand } from "./JoinCommand";
import { ALL_PURPOSES, PurposeField, type Purposes } from "./PurposeField";
import { ROLES, type RoleChoice } from "./roles";
import { fieldError, useAction } from "./useAction";
import { useFields } from "./useFields";

const HOURS = [
  { value: "3600", label: "1 hour" },
  { value: "86400", label: "1 day" },
  { value: "604800", label: "7 days" },
] as const;

const USES = [
  { value: "1", label: "1 machine" },
  { value: "5", label: "Up to 5 machines" },
  { value: "25", label: "Up to 25 machines" },
] as const;

/** Creates a join string and waits for nodes to join with it. */
export default function AddNode(props: { onClose(): void }) {
  const [fields, set] = useFields<{
    role: RoleChoice;
    purposes: Purposes;
    ttl: (typeof HOURS)[number]["value"];
    uses: (typeof USES)[number]["value"];
    cidr: string;
    approval: boolean;
  }>({ role: "worker", purposes: ALL_PURPOSES, ttl: "3600", uses: "1", cidr: "", approval: false });
  const { store } = useLive();
  const [made, setMade] = useState<NewJoinString | null>(null);
  const done = useCallback(
    (made: NewJoinString) => {
      // The secret stays in this dialog and out of the store.
      const { joinString: _line, command: _command, ...string } = made;
      store.put("join-strings", string);
      setMade(made);
    },
    [store],
  );
  const action = useAction(sender("POST", apiPath("join-strings")), done);
  if (made !== null) {
    return <JoinCommand made={made} onClose={props.onClose} />;
  }
  const cidr = fields.cidr.trim();
  return (
    <FormDialog
      scope="topology"
      title="Join with a command"
      description="Creates a command to paste on the new machine. No SSH access is needed."
      submit="Create command"
      action={action}
      fields={["role", "ttlSeconds", "uses", "cidr"]}
      onSubmit={() =>
        void action.run({
          role: fields.role,
          ...(fields.role === "worker" ? { purposes: fields.purposes } : {}),
          ttlSeconds: Number(fields.ttl),
          uses: Number(fields.uses),
          approval: fields.approval,
          ...(cidr === "" ? {} : { cidr }),
        })
      }
      onClose={props.onClose}
    >
      <SelectField
        label="Role"
        value={fields.role}
        choices={ROLES}
        onChange={set("role")}
        error={fieldError(action.problem, "role")}
      />
      {fields.role === "worker" ? (
        <PurposeField value={fields.purposes} onChange={set("purposes")} />
      ) : null}
      <FieldRow>
        <SelectField
          label="Expires after"
          value={fields.ttl}
          choices={HOURS}
          onChange={set("ttl")}
          error={fieldError(action.problem, "ttlSeconds")}
        />
        <SelectField
          label="Uses"
          value={fields.uses}
          choices={USES}
          onChange={set("uses")}
          error={fieldError(action.problem, "uses")}
        />
      </FieldRow>
      <TextField
        label="Allowed source network"
        optional
        mono
        autoCapitalize="none"
        placeholder="10.0.0.0/8"
        hint="Leave empty to allow any address."
        value={fields.cidr}
        onChange={set("cidr")}
        error={fieldError(action.problem, "cidr")}
      />
      <Switch
        label="Require approval for each machine"
        hint="It waits until an administrator has compared its key and approves it."
        checked={fields.approval}
        onChange={set("approval")}
      />
      <Notice tone="info">
        The command contains a secret. It is shown once, and you can revoke it under Settings.
      </Notice>
    </FormDialog>
  );
}
