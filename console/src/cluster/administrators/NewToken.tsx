import { useState } from "react";
import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Token } from "~/platform/api/types/work";
import { endOfDay } from "~/platform/forms/codecs";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import type { Closes } from "~/platform/kinds/kind";
import { FieldRow } from "~/platform/ui/Field";
import { warn } from "~/platform/ui/toasts";
import { Once } from "~/cluster/settings/Once";
import { ROLE_CHOICES } from "./roleChoices";

export function NewToken({ onClose }: Closes) {
  const form = useForm("CreateTokenRequest", { role: "viewer" });
  const [made, setMade] = useState<Token & { token?: string }>();
  const action = useAction(
    sender("POST", apiPath("/v1/tokens")),
    (answer: NonNullable<typeof made>) => {
      setMade(answer);
      if (answer.token === undefined) {
        warn(
          `${answer.name} was created, but its secret was lost`,
          "Revoke it and make another one.",
        );
        onClose();
      }
    },
  );
  if (made?.token !== undefined) {
    return (
      <Once
        title={`Token ${made.name}`}
        name="Copy token"
        secret={made.token}
        text="Only its hash is kept. Programs send it as “Authorization: Bearer TOKEN”."
        onClose={onClose}
      />
    );
  }
  return (
    <FormDialog
      title="New API token"
      submit="Create token"
      form={form}
      action={action}
      onClose={onClose}
    >
      <form.Text name="name" label="Name" hint="What will use it." placeholder="billing" />
      <FieldRow>
        <form.Select
          name="role"
          label="Role"
          choices={ROLE_CHOICES.filter((role) => role.value !== "reseller")}
        />
        <form.Text name="expiresAt" label="Last day" as={endOfDay()} type="date" optional />
      </FieldRow>
      <form.Text
        name="project"
        label="Project"
        optional
        hint="Limits the token to the project with this name, which need not exist yet."
      />
      <form.Text name="kinds" label="Kinds" optional placeholder="users, routes" help />
      <form.Checks name="verbs" label="Verbs" all="All that its role allows" />
    </FormDialog>
  );
}
