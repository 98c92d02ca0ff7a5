import { useCallback } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Cluster, Domain } from "~/api/types/cluster";
import type { Instance } from "~/api/types/instance";
import { TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { showToast } from "~/ui/toasts";
import { AllowHttp, CertificateFields, NO_CERTIFICATE } from "./CertificateFields";
import { FormDialog } from "./FormDialog";
import { dnsNameOf } from "./dnsName";
import { fieldError, useAction } from "./useAction";
import { useFields } from "./useFields";

const SOURCES = [
  {
    value: "service",
    label: "Get a certificate",
    hint: "From Let's Encrypt, renewed automatically.",
  },
  { value: "own", label: "I have one", hint: "You must renew it yourself." },
  {
    value: "application",
    label: "Pass TLS through",
    hint: "The application has the certificate. A cluster needs the protocol tcp.",
  },
];

/** Adds a domain to an elastic cluster or an instance. The API says if it cannot have one. */
export default function AddDomain({
  item,
  onClose,
}: {
  item: Cluster | Instance;
  onClose(): void;
}) {
  const single = "ports" in item;
  const elastic = single ? undefined : item.elastic;
  const ports = single ? [...new Set(item.ports.map(({ inside }) => String(inside)))] : [];
  const { dnsName = "", domains = [] } = elastic ?? {};
  const unserved = dnsName.includes(".") && !domains.some((each) => each.name === dnsName);
  const [fields, set] = useFields({
    ...NO_CERTIFICATE,
    name: unserved ? dnsName : "",
    from: "service",
    port: ports[0] ?? "",
    allowHttp: false,
  });
  const done = useCallback(
    (made: Domain) => {
      showToast(`${made.name} is added`);
      onClose();
    },
    [onClose],
  );
  const action = useAction(sender("POST", apiPath("domains")), done);
  const { problem } = action;
  const target =
    elastic?.publishedName || elastic?.balancers.map((each) => each.address).join(" and ");
  const ordered = fields.from === "service";
  const passthrough = fields.from === "application";
  const { email, certificate, key, allowHttp } = fields;
  const source = ordered ? { agree: true, email: email.trim() } : { certificate, key };

  function submit() {
    void action.run({
      name: dnsNameOf(fields.name),
      ...(single ? { instance: item.id, port: Number(fields.port) } : { cluster: item.id }),
      ...(passthrough ? { passthrough } : { ...source, allowHttp }),
    });
  }

  return (
    <FormDialog
      title={`Add a domain to ${item.name}`}
      description="A name under which it is served over TLS."
      submit="Add domain"
      action={action}
      fields={["name", ...(passthrough ? [] : Object.keys(source))]}
      reason={ordered && !fields.agree ? "Agree to the terms first." : undefined}
      onSubmit={submit}
      onClose={onClose}
    >
      <TextField
        label="Name"
        placeholder="www.example.org"
        hint={`Point it at ${target || "the load balancers"}.`}
        value={fields.name}
        onChange={set("name")}
        error={fieldError(problem, "name")}
      />
      {ports.length > 1 ? (
        <SelectField
          label="Port in the instance"
          value={fields.port}
          choices={ports.map((port) => ({ value: port, label: port }))}
          onChange={set("port")}
        />
      ) : null}
      <SelectField
        label="Certificate"
        value={fields.from}
        choices={SOURCES}
        onChange={set("from")}
      />
      {passthrough ? null : (
        <>
          <CertificateFields
            ordered={ordered}
            fields={fields}
            set={set}
            onAgree={set("agree")}
            problem={problem}
          />
          <AllowHttp checked={allowHttp} onChange={set("allowHttp")} />
        </>
      )}
    </FormDialog>
  );
}
