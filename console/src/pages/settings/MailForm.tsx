import { type FormEvent, useCallback, useState } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Cluster, MailSecurity } from "~/api/types/cluster";
import { useWriteReason } from "~/app/useWriteReason";
import { FormProblem } from "~/forms/FormProblem";
import { fieldError, useAction } from "~/forms/useAction";
import { useFields } from "~/forms/useFields";
import { useLive } from "~/live/hooks";
import { Button } from "~/ui/Button";
import { FieldRow, TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { showToast } from "~/ui/toasts";
import { type MailFields, bodyOf, fieldsOf } from "./mail";
import styles from "./SettingsPage.module.css";

const NAMES = ["server", "port", "security", "user", "password", "from", "to"] as const;

const SECURITY: { value: MailSecurity; label: string; hint: string }[] = [
  { value: "starttls", label: "STARTTLS", hint: "Usually on port 587" },
  { value: "tls", label: "TLS", hint: "Usually on port 465" },
  { value: "none", label: "None", hint: "Only for a server on the masters themselves" },
];

export function MailForm(props: { self: Cluster }) {
  const { self } = props;
  const { store } = useLive();
  const [before] = useState(() => fieldsOf(self.mail));
  const [fields, set] = useFields<MailFields>(before);
  const done = useCallback(
    (next: Cluster) => {
      store.put("clusters", next);
      showToast("Mail is set up");
    },
    [store],
  );
  const action = useAction(sender("PUT", apiPath("mail")), done);
  const removal = useAction(sender("DELETE", apiPath("mail")), removed);
  const reason = useWriteReason();
  const untouched = fields === before ? "Nothing is changed yet." : undefined;
  const error = (name: (typeof NAMES)[number]) => fieldError(action.problem, name);

  function submit(event: FormEvent) {
    event.preventDefault();
    void action.run(bodyOf(fields));
  }

  return (
    <form className={styles["form"]} onSubmit={submit}>
      <TextField
        label="Mail server"
        placeholder="smtp.example.org"
        value={fields.server}
        onChange={set("server")}
        error={error("server")}
      />
      <FieldRow>
        <SelectField
          label="Security"
          value={fields.security}
          choices={SECURITY}
          onChange={set("security")}
          error={error("security")}
        />
        <TextField
          label="Port"
          optional
          inputMode="numeric"
          value={fields.port}
          onChange={set("port")}
          error={error("port")}
        />
      </FieldRow>
      <FieldRow>
        <TextField
          label="User"
          optional
          value={fields.user}
          onChange={set("user")}
          error={error("user")}
        />
        <TextField
          label="Password"
          type="password"
          autoComplete="new-password"
          optional
          hint={self.mail?.user ? "Leave empty to keep the current one." : undefined}
          value={fields.password}
          onChange={set("password")}
          error={error("password")}
        />
      </FieldRow>
      <TextField
        label="Sender"
        placeholder="covey@example.org"
        value={fields.from}
        onChange={set("from")}
        error={error("from")}
      />
      <TextField
        label="Recipients"
        hint="Comma-separated addresses that receive confirmation codes and alarms."
        placeholder="anna@example.org, ben@example.org"
        value={fields.to}
        onChange={set("to")}
        error={error("to")}
      />
      <FormProblem
        problem={action.problem ?? removal.problem}
        fields={NAMES}
        onAgain={() => void action.again()}
      />
      <div className={styles["buttons"]}>
        <Button look="primary" type="submit" busy={action.busy} reason={reason ?? untouched}>
          Save
        </Button>
        {self.mail === undefined ? null : (
          <Button reason={reason} busy={removal.busy} onClick={() => void removal.run(undefined)}>
            Send no more mail
          </Button>
        )}
      </div>
    </form>
  );
}

function removed() {
  showToast("No more mail is sent");
}
