import { useCallback } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Permission } from "~/api/types/shared";
import type { Token } from "~/api/types/work";
import { FormDialog } from "~/forms/FormDialog";
import { fieldError, useAction } from "~/forms/useAction";
import { useFields } from "~/forms/useFields";
import { CheckList } from "~/ui/CheckList";
import { FieldRow, TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { fromDateField } from "~/util/time";
import { sentence } from "~/util/words";
import { ROLE_CHOICES } from "./roleChoices";

const VERBS = ["read", "create", "update", "delete"] as const;

export function NewToken(props: {
  onClose(): void;
  onDone(name: string, token: string | undefined): void;
}) {
  const { onDone } = props;
  const [fields, set] = useFields<{
    name: string;
    role: Permission;
    kinds: string;
    verbs: readonly string[];
    lastDay: string;
  }>({
    kinds: "",
    verbs: [],
    name: "",
    role: "viewer",
    lastDay: "",
  });
  const done = useCallback(
    (made: Token & { token?: string }) => onDone(made.name, made.token),
    [onDone],
  );
  const action = useAction(sender("POST", apiPath("/v1/tokens")), done);

  function submit() {
    const expiresAt = fromDateField(fields.lastDay);
    void action.run({
      name: fields.name.trim(),
      role: fields.role,
      kinds: fields.kinds.split(/[\s,]+/).filter((kind) => kind !== ""),
      verbs: VERBS.filter((verb) => fields.verbs.includes(verb)),
      ...(expiresAt === undefined ? {} : { expiresAt }),
    });
  }

  return (
    <FormDialog
      title="New API token"
      submit="Create token"
      action={action}
      fields={["name", "role", "kinds", "expiresAt"]}
      onSubmit={submit}
      onClose={props.onClose}
    >
      <TextField
        label="Name"
        hint="What will use it."
        placeholder="billing"
        value={fields.name}
        onChange={set("name")}
        error={fieldError(action.problem, "name")}
      />
      <FieldRow>
        <SelectField
          label="Role"
          value={fields.role}
          choices={ROLE_CHOICES.filter((role) => role.value !== "reseller")}
          onChange={set("role")}
          error={fieldError(action.problem, "role")}
        />
        <TextField
          label="Last day"
          type="date"
          optional
          value={fields.lastDay}
          onChange={set("lastDay")}
          error={fieldError(action.problem, "expiresAt")}
        />
      </FieldRow>
      <TextField
        label="Kinds"
        optional
        placeholder="users, routes"
        hint="Limits it to these kinds of resources."
        value={fields.kinds}
        onChange={set("kinds")}
        error={fieldError(action.problem, "kinds")}
      />
      <CheckList
        label="Verbs"
        all="All that its role allows"
        items={VERBS.map((verb) => ({ value: verb, label: sentence(verb) }))}
        chosen={fields.verbs}
        onChange={set("verbs")}
      />
    </FormDialog>
  );
}
