import type { Node } from "~/api/types/cluster";
import { CheckList } from "~/ui/CheckList";

export type Purposes = Node["purposes"];

const PURPOSES = [
  { value: "vpn", label: "VPN" },
  { value: "instances", label: "Instances" },
  { value: "balancer", label: "Load balancers" },
] as const;

export const ALL_PURPOSES: Purposes = PURPOSES.map(({ value }) => value);

/** Names a worker's purposes, such as "VPN, Load balancers". */
export function purposeNames(purposes: Purposes): string {
  return PURPOSES.filter(({ value }) => purposes.includes(value))
    .map(({ label }) => label)
    .join(", ");
}

/** Chooses what a worker may be given. */
export function PurposeField(props: { value: Purposes; onChange(purposes: Purposes): void }) {
  return (
    <CheckList
      label="Purposes"
      items={PURPOSES}
      chosen={props.value}
      error={props.value.length === 0 ? "Choose at least one." : undefined}
      onChange={(chosen) => props.onChange(ALL_PURPOSES.filter((each) => chosen.includes(each)))}
    />
  );
}
