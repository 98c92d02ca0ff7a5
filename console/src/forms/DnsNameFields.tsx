import { newRequestId, sender } from "~/api/client";
import { apiPath } from "~/api/paths";
import { asProblem } from "~/api/problem";
import { warn } from "~/ui/toasts";
import { AcmeTerms } from "./CertificateFields";
import { DNS_NAME } from "./dnsName";
import { useEnclosingForm } from "./useForm";

/** The DNS name of a new elastic cluster. A full name can get a certificate at once. */
export function DnsNameFields() {
  const form = useEnclosingForm<"CreateClusterRequest", { certificate: boolean }>();
  return (
    <>
      <form.Text
        name="dnsName"
        label="DNS name"
        as={DNS_NAME}
        optional
        placeholder="shop.example.org"
        hint="Covey keeps the record of a name in its DNS zone, or in the cloud's. Point any other name at the load balancers yourself."
      />
      {form.values.dnsName.includes(".") ? (
        <form.Check
          name="certificate"
          label={
            <span>
              Get a certificate for it; I agree to the <AcmeTerms />
            </span>
          }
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
