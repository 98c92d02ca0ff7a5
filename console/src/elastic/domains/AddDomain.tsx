import { sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import type { Cluster } from "~/platform/api/types/cluster";
import type { Instance } from "~/platform/api/types/instance";
import { showToast } from "~/platform/ui/toasts";
import {
  AcmeTerms,
  RedirectFields,
  CertificateFields,
} from "~/cluster/certificates/CertificateFields";
import { DNS_NAME } from "./dnsName";
import { FormDialog } from "~/platform/forms/FormDialog";
import { useAction } from "~/platform/forms/useAction";
import { useForm } from "~/platform/forms/useForm";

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
export default function AddDomain(props: { item: Cluster | Instance; onClose(): void }) {
  const { item, onClose } = props;
  const single = "ports" in item;
  const elastic = single ? undefined : item.elastic;
  const ports = single ? [...new Set(item.ports.map(({ inside }) => inside))] : [];
  const { dnsName = "", domains = [] } = elastic ?? {};
  const unserved = dnsName.includes(".") && !domains.some((each) => each.name === dnsName);
  const form = useForm(
    "AddDomainRequest",
    { name: unserved ? dnsName : "", port: ports[0] },
    { from: "service" },
  );
  const action = useAction(sender("POST", apiPath("domains")), (made) => {
    showToast(`${made.name} is added`);
    onClose();
  });
  const target =
    elastic?.publishedName || elastic?.balancers.map((each) => each.address).join(" and ");
  const { from, agree, port } = form.values;
  const owner = single ? { instance: item.id, port } : { cluster: item.id };
  return (
    <FormDialog
      title={`Add a domain to ${item.name}`}
      description="A name under which it is served over TLS."
      submit="Add domain"
      form={form}
      action={action}
      reason={from === "service" && !agree ? "Agree to the terms first." : undefined}
      onSubmit={(body) => action.run({ ...body, ...owner })}
      onClose={onClose}
    >
      <form.Text
        name="name"
        label="Name"
        as={DNS_NAME}
        placeholder="www.example.org"
        hint={`Point it at ${target || "the load balancers"}.`}
      />
      {ports.length > 1 ? (
        <form.Select
          name="port"
          label="Port in the instance"
          choices={ports.map((value) => ({ value, label: String(value) }))}
        />
      ) : null}
      <form.Select name="from" label="Certificate" choices={SOURCES} />
      {from === "service" ? (
        <>
          <form.Text
            name="email"
            label="E-mail"
            type="email"
            optional
            hint="Contact address for Let's Encrypt."
          />
          <form.Check
            name="agree"
            label={
              <span>
                I agree to the <AcmeTerms />
              </span>
            }
          />
        </>
      ) : null}
      {from === "own" ? <CertificateFields /> : null}
      {from === "application" ? <form.Fixed name="passthrough" value /> : <RedirectFields />}
    </FormDialog>
  );
}
