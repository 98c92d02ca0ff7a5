import { Send } from "lucide-react";
import { type FormEvent, useCallback, useState } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Cluster } from "~/api/types/cluster";
import { useWriteReason } from "~/app/useWriteReason";
import { FormProblem } from "~/forms/FormProblem";
import { fieldError, useAction } from "~/forms/useAction";
import { useFields } from "~/forms/useFields";
import { useItems, useLive } from "~/live/hooks";
import { Button } from "~/ui/Button";
import { Card, CardHead } from "~/ui/Card";
import { Check } from "~/ui/CheckList";
import { TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { Skeleton } from "~/ui/Skeleton";
import { showToast } from "~/ui/toasts";
import { Once } from "./Once";
import styles from "./SettingsPage.module.css";

const SEVERITIES = [
  { value: "alarm", label: "Alarms" },
  { value: "warning", label: "Warnings and alarms" },
  { value: "notice", label: "All" },
] as const;

/** The webhook settings, with a test button. */
export function Webhook() {
  const self = useItems("clusters").items.find((c) => c.self);
  const { run, busy, problem } = useAction(sender("POST", apiPath("webhook:test")), answered);
  const reason = useWriteReason();
  const [secret, setSecret] = useState("");
  if (self === undefined) {
    return <Skeleton rows={3} />;
  }
  const unset = self.webhook === undefined ? "Save an address first." : undefined;
  return (
    <Card>
      <CardHead
        title="Webhook"
        text="Sends events to a pager or chat, signed according to Standard Webhooks."
        action={
          <Button
            icon={<Send size={15} />}
            busy={busy}
            reason={reason ?? unset}
            onClick={() => void run(undefined)}
          >
            Send a test event
          </Button>
        }
      />
      {problem === undefined ? null : (
        <div className={styles["pad"]}>
          <FormProblem problem={problem} fields={[]} />
        </div>
      )}
      <WebhookForm key={self.revision} self={self} onSecret={setSecret} />
      {secret === "" ? null : (
        <Once
          title="Events are sent"
          secret={secret}
          name="Copy secret"
          text="The receiver uses this secret to verify signatures."
          onClose={() => setSecret("")}
        />
      )}
    </Card>
  );
}

function WebhookForm(props: { self: Cluster; onSecret(secret: string): void }) {
  const { self, onSecret } = props;
  const { store } = useLive();
  const [fields, set] = useFields<{
    url: string;
    severity: "alarm" | "warning" | "notice";
    audit: boolean;
    users: boolean;
  }>({
    audit: self.webhook?.audit ?? false,
    users: self.webhook?.users ?? false,
    url: "",
    severity: self.webhook?.severity ?? "warning",
  });
  const [secret] = useState(newSecret);
  const done = useCallback(
    (next: Cluster) => {
      store.put("clusters", next);
      onSecret(secret);
    },
    [store, onSecret, secret],
  );
  const action = useAction(sender("PUT", apiPath("webhook")), done);
  const removal = useAction(sender("DELETE", apiPath("webhook")), removed);
  const reason = useWriteReason();
  const empty = fields.url.trim() === "" ? "Give an address first." : undefined;

  function submit(event: FormEvent) {
    event.preventDefault();
    void action.run({ ...fields, url: fields.url.trim(), secret });
  }

  return (
    <form className={styles["form"]} onSubmit={submit}>
      <TextField
        label="Address"
        placeholder="https://alerts.example.org/covey"
        hint={
          self.webhook === undefined
            ? "Only its host is shown later."
            : `Events go to ${self.webhook.host}. A new address gets a new secret.`
        }
        value={fields.url}
        onChange={set("url")}
        error={fieldError(action.problem, "url")}
      />
      <SelectField
        label="Events"
        value={fields.severity}
        choices={SEVERITIES}
        onChange={set("severity")}
        error={fieldError(action.problem, "severity")}
      />
      <Check label="Send the audit log too" checked={fields.audit} onChange={set("audit")} />
      <Check
        label="Notify a shop or a bot about users"
        checked={fields.users}
        onChange={set("users")}
      />
      <FormProblem
        problem={action.problem ?? removal.problem}
        fields={["url", "severity"]}
        onAgain={() => void action.again()}
      />
      <div className={styles["buttons"]}>
        <Button look="primary" type="submit" busy={action.busy} reason={reason ?? empty}>
          Save the address
        </Button>
        {self.webhook === undefined ? null : (
          <Button reason={reason} busy={removal.busy} onClick={() => void removal.run(undefined)}>
            Send no more events
          </Button>
        )}
      </div>
    </form>
  );
}

function newSecret(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(32));
  return `whsec_${btoa(String.fromCharCode(...bytes))}`;
}

function removed() {
  showToast("No more events are sent");
}

function answered({ answer }: { answer: string }) {
  showToast("The test event was delivered", answer);
}
