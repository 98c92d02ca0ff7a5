import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Cluster } from "~/platform/api/types/cluster";
import { RECIPIENTS } from "~/platform/forms/codecs";
import { useAction } from "~/platform/forms/useAction";
import { useEnclosingForm, useForm } from "~/platform/forms/useForm";
import { useLive } from "~/platform/live/hooks";
import { FieldRow } from "~/platform/ui/Field";
import { showToast } from "~/platform/ui/toasts";
import { SettingsForm } from "~/cluster/settings/SettingsForm";

const SECURITY = {
  starttls: ["STARTTLS", "Usually on port 587"],
  tls: ["TLS", "Usually on port 465"],
  none: ["None", "Only for a server on the masters themselves"],
} as const;

export function MailForm({ self }: { self: Cluster }) {
  const { store } = useLive();
  const form = useForm("SetMailServerRequest", self.mail ?? { security: "starttls" }, {
    withOauth: self.mail?.oauth !== undefined,
  });
  const action = useAction(sender("PUT", apiPath("mail")), (next) => {
    store.put("clusters", next);
    showToast("Mail is set up");
  });
  const removal = useAction(sender("DELETE", apiPath("mail")), () =>
    showToast("No more mail is sent"),
  );
  return (
    <SettingsForm
      submit="Save"
      form={form}
      action={action}
      reason={form.dirty ? undefined : "Nothing is changed yet."}
      other={self.mail && { label: "Send no more mail", action: removal }}
    >
      <form.Text name="server" label="Mail server" placeholder="smtp.example.org" />
      <FieldRow>
        <form.Select name="security" label="Security" labels={SECURITY} />
        <form.Text name="port" label="Port" optional />
      </FieldRow>
      <FieldRow>
        <form.Text name="user" label="User" optional />
        <form.Text
          name="password"
          label="Password"
          type="password"
          autoComplete="new-password"
          optional
          hint={self.mail?.user ? "Leave empty to keep the current one." : undefined}
        />
      </FieldRow>
      <form.Switch name="withOauth" label="Use OAuth, for Microsoft 365" />
      {form.values.withOauth ? <OauthFields /> : null}
      <form.Text name="from" label="Sender" placeholder="covey@example.org" />
      <form.Text
        name="to"
        label="Recipients"
        as={RECIPIENTS}
        hint="Comma-separated addresses that receive confirmation codes and alarms."
        placeholder="anna@example.org, ben@example.org"
      />
    </SettingsForm>
  );
}

function OauthFields() {
  const form = useEnclosingForm<"SetMailServerRequest">();
  return (
    <FieldRow>
      <form.Text name="oauth.tokenUrl" label="Token URL" />
      <form.Text
        name="oauth.clientId"
        label="Application id"
        hint="Give its secret as the password."
      />
    </FieldRow>
  );
}
