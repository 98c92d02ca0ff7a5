import type { Instance } from "~/platform/api/types/instance";
import { InstancePage } from "~/guests/instances/InstancePage";
import { DomainList } from "./DomainList";

/** An instance's page, which ends with the domains that lead to the instance. */
export default function InstanceWithDomains() {
  return <InstancePage Footer={Domains} />;
}

function Domains({ instance }: { instance: Instance }) {
  return instance.guest && instance.cluster === "" ? (
    <DomainList
      owner={instance}
      dialog="domains-instance"
      refusal={instance.ports.length === 0 ? "Publish a port first." : undefined}
    />
  ) : null;
}
