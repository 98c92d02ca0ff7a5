import type { ApiProblem } from "~/api/problem";
import type { Cloud } from "~/api/types/instance";
import { SelectField } from "~/ui/SelectField";
import { Switch } from "~/ui/Switch";
import { fieldError } from "./useAction";
import { useOffer } from "./useOffer";

/** Fields for the SSH bastion: a switch and its image. */
export function BastionFields(props: {
  /** Whether the switch is on. */
  requested: boolean;
  onToggle(on: boolean): void;
  image: string;
  onImage(image: string): void;
  problem: ApiProblem | undefined;
  cloud: string;
  /** Why a bastion is not possible, if it is not. */
  reason: string | undefined;
}) {
  const { problem, reason } = props;
  const { images } = useOffer(props.cloud);
  const on = props.requested && reason === undefined;
  return (
    <>
      <Switch
        label="Bastion"
        hint={reason ?? "An extra instance that gives SSH access to the private network."}
        checked={on}
        onChange={props.onToggle}
        disabled={reason !== undefined}
      />
      {on ? (
        <SelectField
          label="Image of the bastion"
          hint="It must have OpenSSH."
          value={props.image}
          choices={[{ value: "", label: "Same as the instances" }, ...images]}
          onChange={props.onImage}
          error={fieldError(problem, "bastionImage")}
        />
      ) : null}
    </>
  );
}

/** Why a bastion is not possible; undefined if it is. */
export function noBastion(
  fields: { backendNetwork: string; keypair: string },
  cloud: Cloud | undefined,
): string | undefined {
  if (cloud?.publicNetwork === "") {
    return `${cloud.name} has no public network, which a bastion needs.`;
  }
  // Servers in a cloud always have a network.
  return fields.keypair === "" || (cloud === undefined && fields.backendNetwork === "")
    ? "It needs a private network and a keypair."
    : undefined;
}
