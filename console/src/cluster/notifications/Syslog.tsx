import { useQuery } from "@tanstack/react-query";
import { useCallback } from "react";
import { call, sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";
import { Card, CardHead } from "~/platform/ui/Card";
import { SettingsForm } from "~/cluster/settings/SettingsForm";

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

function SyslogForm({ saved, onChanged }: { saved: string | undefined; onChanged(): void }) {
  const form = useForm("SetSyslogRequest", { url: saved });
  const action = useAction(sender("PUT", PATH), onChanged);
  const removal = useAction(sender("DELETE", PATH), onChanged);
  return (
    <SettingsForm
      submit="Save the server"
      form={form}
      action={action}
      other={saved === undefined ? undefined : { label: "Stop sending", action: removal }}
    >
      <form.Text
        name="url"
        label="Syslog server"
        placeholder="tls://logs.example.org:6514"
        hint="With tls:// or tcp://. Saving sends a test message."
      />
    </SettingsForm>
  );
}
