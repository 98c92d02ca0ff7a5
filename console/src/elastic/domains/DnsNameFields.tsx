import { call, newRequestId, sender } from "~/platform/api/client";
import { apiPath } from "~/platform/api/paths";
import { asProblem } from "~/platform/api/problem";
import type { Operation } from "~/platform/api/types/work";
import { hasEnded } from "~/platform/operations/words";
import { warn } from "~/platform/ui/toasts";
import { AcmeTerms } from "~/cluster/certificates/CertificateFields";
import { DNS_NAME } from "./dnsName";
import { useEnclosingForm } from "~/platform/forms/useForm";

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
export async function orderCertificate(creation: Operation, name: string): Promise<void> {
  const cluster = creation.parameters["cluster"] ?? "";
  const add = sender("POST", apiPath("/v1/clusters/{name}/{id}/domains", "linked", cluster));
  try {
    await pulled(creation);
    await add({ name, agree: true }, newRequestId());
  } catch (refusal) {
    warn(`${name} gets no certificate`, asProblem(refusal).detail);
  }
}

/** A cluster that names a registry exists only when its image has been pulled. */
async function pulled(operation: Operation): Promise<void> {
  if ("pull" in operation.parameters && !hasEnded(operation)) {
    await new Promise((resolve) => setTimeout(resolve, 1000));
    await pulled(await call(apiPath("operations/{operation}", operation.id)));
  }
}
