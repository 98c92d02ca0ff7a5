import { PORT_PAIRS } from "~/guests/instances/settings";
import { useElasticFields } from "./useElasticForm";

/** The ports that a stateful cluster's instance publishes on its worker. */
export function HostPortsField() {
  const { form } = useElasticFields();
  return (
    <form.Text
      name="hostPorts"
      label="Host ports"
      as={PORT_PAIRS}
      optional
      placeholder="2222:22, 53:53/udp"
      hint="Published on the instance's worker, without a load balancer."
    />
  );
}
