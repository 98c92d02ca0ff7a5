import type { Node } from "~/platform/api/types/cluster";
import { useEnclosingForm } from "~/platform/forms/useForm";

type Purposes = Node["purposes"];

const NAMES = { vpn: "VPN", instances: "Instances", balancer: "Load balancers" };

export const ALL_PURPOSES = Object.keys(NAMES) as Purposes;

/** Names a worker's purposes, such as "VPN, Load balancers". */
export function purposeNames(purposes: Purposes): string {
  return ALL_PURPOSES.filter((each) => purposes.includes(each))
    .map((each) => NAMES[each])
    .join(", ");
}

/** Chooses what a worker may be given. */
export function PurposeField() {
  const form = useEnclosingForm<"UpdateNodeRequest">();
  const error = form.values.purposes.length === 0 ? "Choose at least one." : undefined;
  return <form.Checks name="purposes" label="Purposes" labels={NAMES} error={error} />;
}
