import { useQuery } from "@tanstack/react-query";
import { type FormEvent, useCallback, useState } from "react";
import { call, sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import { useWriteReason } from "~/app/useWriteReason";
import { FormProblem } from "~/forms/FormProblem";
import { fieldError, useAction } from "~/forms/useAction";
import { Button } from "~/ui/Button";
import { Card, CardHead } from "~/ui/Card";
import { TextField } from "~/ui/Field";
import styles from "./SettingsPage.module.css";

const PATH = apiPath("/v1/syslog");

/** The syslog server that receives the audit log. */
export function Syslog() {
  const { data, refetch } = useQuery({ queryKey: ["syslog"], queryFn: () => call(PATH) });
  const changed = useCallback(() => void refetch(), [refetch]);
  return data === undefined ? null : (
    <Card>
      <CardHead
        title="Syslog"
        text={
          data.url === undefined
            ? "Send each new entry to a syslog server."
            : `New entries go to ${data.url}.`
        }
      />
      <SyslogForm key={data.url} saved={data.url} onChanged={changed} />
    </Card>
  );
}

function SyslogForm(props: { saved: string | undefined; onChanged(): void }) {
  const [url, setUrl] = useState(props.saved ?? "");
  const action = useAction(sender("PUT", PATH), props.onChanged);
  const removal = useAction(sender("DELETE", PATH), props.onChanged);
  const reason = useWriteReason();

  function submit(event: FormEvent) {
    event.preventDefault();
    void action.run({ url: url.trim() });
  }

  return (
    <form className={styles["form"]} onSubmit={submit}>
      <TextField
        label="Syslog server"
        placeholder="tls://logs.example.org:6514"
        hint="With tls:// or tcp://. Saving sends a test message."
        value={url}
        onChange={setUrl}
        error={fieldError(action.problem, "url")}
      />
      <FormProblem problem={action.problem ?? removal.problem} fields={["url"]} />
      <div className={styles["buttons"]}>
        <Button look="primary" type="submit" busy={action.busy} reason={reason}>
          Save the server
        </Button>
        {props.saved === undefined ? null : (
          <Button reason={reason} busy={removal.busy} onClick={() => void removal.run(undefined)}>
            Stop sending
          </Button>
        )}
      </div>
    </form>
  );
}
