import { apiPath } from "~/platform/api/paths";
import type { Cloud } from "~/platform/api/types/instance";
import { useList } from "~/platform/live/useList";
import { useElasticFields } from "./useElasticForm";
import { useOffer } from "~/guests/instances/useOffer";

/** Fields for the SSH bastion: a switch and its image. */
export function BastionFields() {
  const { form, cloud } = useElasticFields();
  const { images } = useOffer(cloud);
  const clouds = useList(apiPath("clouds")).items ?? [];
  const reason = noBastion(
    form.values,
    clouds.find(({ id }) => id === cloud),
  );
  const on = form.values.createBastion && reason === undefined;
  return (
    <>
      <form.Switch
        name="createBastion"
        label="Bastion"
        hint={reason ?? "An extra instance that gives SSH access to the private network."}
        value={on}
        disabled={reason !== undefined}
      />
      {on ? (
        <form.Select
          name="bastionImage"
          label="Image of the bastion"
          hint="It must have OpenSSH."
          none="Same as the instances"
          choices={images}
        />
      ) : null}
    </>
  );
}

/** Why a bastion is not possible; undefined if it is. */
function noBastion(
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
