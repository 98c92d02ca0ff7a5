import { useState } from "react";
import { SelectField } from "~/platform/ui/SelectField";
import { PORT, zeroAsEmpty } from "~/platform/forms/codecs";
import { PORT_ERROR } from "~/platform/forms/port";
import { useEnclosingForm } from "~/platform/forms/useForm";

const SERVERS = [
  { value: "internet", label: "The internet" },
  { value: "own", label: "This cluster", hint: "One of its domains; shares port 443" },
  { value: "local", label: "A web server on this worker" },
];

/** An inbound's masquerade site: on the internet, one of the cluster's own, or a local server. */
export function MasqueradeFields() {
  const form = useEnclosingForm<"UpdateInboundRequest">();
  const [local, setLocal] = useState(Boolean(form.initial.localPort));
  const { ownSite } = form.values;

  function choose(server: string) {
    setLocal(server === "local");
    form.set("ownSite", server === "own");
  }

  return (
    <>
      <form.Text
        name="masquerade"
        label="Masquerade site"
        hint="To a stranger the server looks like this site. It must speak TLS 1.3, and be near."
        placeholder="www.example.org"
      />
      <SelectField
        label="Served by"
        value={ownSite ? "own" : local ? "local" : "internet"}
        choices={SERVERS}
        onChange={choose}
      />
      <form.Fixed name="ownSite" value={ownSite} />
      {local ? (
        <>
          <form.Text
            name="localPort"
            label="Local port"
            as={zeroAsEmpty(PORT)}
            hint="Where the web server accepts TLS at 127.0.0.1."
            validate={(port) => (port ? undefined : PORT_ERROR)}
          />
          <form.Switch name="proxyProtocol" label="Send visitors' addresses (PROXY protocol)" />
        </>
      ) : (
        <>
          <form.Fixed name="localPort" value={0} />
          <form.Fixed name="proxyProtocol" value={false} />
        </>
      )}
    </>
  );
}
