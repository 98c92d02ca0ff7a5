import { newRequestId, sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import { type ApiProblem, asProblem } from "~/api/problem";
import { Check } from "~/ui/CheckList";
import { TextField } from "~/ui/Field";
import { warn } from "~/ui/toasts";
import { AcmeTerms } from "./CertificateFields";
import { dnsNameOf } from "./dnsName";
import { fieldError } from "./useAction";

/** The DNS name of a new elastic cluster. A full name can get a certificate at once. */
export function DnsNameFields(props: {
  fields: { dnsName: string; certificate: boolean };
  onName(name: string): void;
  onCertificate(wanted: boolean): void;
  problem: ApiProblem | undefined;
}) {
  const { dnsName, certificate } = props.fields;
  return (
    <>
      <TextField
        label="DNS name"
        optional
        placeholder="shop.example.org"
        hint="Covey keeps the record of a name in its DNS zone, or in the cloud's. Point any other name at the load balancers yourself."
        value={dnsName}
        onChange={props.onName}
        error={fieldError(props.problem, "dnsName")}
      />
      {dnsNameOf(dnsName).includes(".") ? (
        <Check
          label={
            <span>
              Get a certificate for it; I agree to the <AcmeTerms />
            </span>
          }
          checked={certificate}
          onChange={props.onCertificate}
        />
      ) : null}
    </>
  );
}

/** Adds the name as a domain of the new cluster, which stays if that is refused. */
export async function orderCertificate(cluster: string, name: string): Promise<void> {
  const add = sender("POST", apiPath("/v1/clusters/{name}/{id}/domains", "linked", cluster));
  try {
    await add({ name, agree: true }, newRequestId());
  } catch (refusal) {
    warn(`${name} gets no certificate`, asProblem(refusal).detail);
  }
}
