import { useCallback } from "react";
import { sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import type { Cluster, Domain } from "~/api/types/cluster";
import { useList } from "~/live/useList";
import { TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { showToast } from "~/ui/toasts";
import { CertificateFields } from "./CertificateFields";
import { DomainList } from "./DomainList";
import { FormDialog } from "./FormDialog";
import { fieldError, useAction } from "./useAction";
import { useFields } from "./useFields";

const FIRST = { name: "", email: "", agree: false, certificate: "", key: "" };

/** Manages the TLS domains of an elastic cluster. */
export default function ElasticDomains(props: { item: Cluster; onClose(): void }) {
  const { id, name, elastic } = props.item;
  const { items, error, again } = useList(
    apiPath("/v1/clusters/{name}/{id}/domains", "linked", id),
  );
  // ACME's HTTP-01 challenge needs HTTP on port 80.
  const asks = elastic?.port === 80 && elastic.protocol === "http";
  const [fields, set] = useFields({ ...FIRST, from: asks ? "service" : "own" });
  const done = useCallback(
    (made: Domain) => {
      showToast(`${made.name} is added`);
      again();
      for (const field of ["name", "certificate", "key"] as const) {
        set(field)("");
      }
    },
    [again, set],
  );
  const action = useAction(
    sender("POST", apiPath("/v1/clusters/{name}/{id}/domains", "linked", id)),
    done,
  );
  const { problem } = action;
  const ordered = fields.from === "service";

  function submit() {
    const { email, certificate, key } = fields;
    const rest = ordered ? { agree: true, email: email.trim() } : { certificate, key };
    void action.run({ name: fields.name.trim(), ...rest });
  }

  return (
    <FormDialog
      title={`Domains of ${name}`}
      description="Domain names that the cluster serves over TLS."
      submit="Add domain"
      action={action}
      fields={["name", ...(ordered ? ["agree", "email"] : ["certificate", "key"])]}
      reason={ordered && !fields.agree ? "Agree to the terms first." : undefined}
      onSubmit={submit}
      onClose={props.onClose}
    >
      <DomainList cluster={id} domains={items} error={error} onRemoved={again} />
      <TextField
        label="Name"
        placeholder="www.example.org"
        hint={`Point it at ${elastic?.balancers.map((each) => each.address).join(" and ")}.`}
        value={fields.name}
        onChange={set("name")}
        error={fieldError(problem, "name")}
      />
      <SelectField
        label="Certificate"
        value={fields.from}
        choices={[
          {
            value: "service",
            label: "Get a certificate",
            hint: "From Let's Encrypt, renewed automatically.",
            reason: asks ? undefined : "This needs HTTP on port 80 of the workers.",
          },
          { value: "own", label: "I have one", hint: "You must renew it yourself." },
        ]}
        onChange={set("from")}
      />
      <CertificateFields
        ordered={ordered}
        fields={fields}
        set={set}
        onAgree={set("agree")}
        problem={problem}
      />
    </FormDialog>
  );
}
