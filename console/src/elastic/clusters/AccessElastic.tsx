import type { Cluster } from "~/platform/api/types/cluster";
import { AccessFields } from "~/guests/instances/AccessFields";
import { BastionFields } from "./BastionFields";
import { useElasticForm } from "./useElasticForm";
import { FormDialog } from "~/platform/forms/FormDialog";
import { SecretFields } from "~/guests/secrets/SecretFields";
import { useRollout } from "./useRollout";

const EFFECTS = {
  rolling: "Changing the network or key replaces running instances one at a time.",
  lazy: "Running instances keep their network and key until the next rollout replaces them.",
};

/** Edits an elastic cluster's private network, keypair, bastion and secrets. */
export default function AccessElastic({ item, onClose }: { item: Cluster; onClose(): void }) {
  const { image, bastionImage, rollout } = item.elastic ?? {};
  const form = useElasticForm(item, { bastionImage: bastionImage === image ? "" : bastionImage });
  const action = useRollout(item.id, onClose);
  const { cloud } = form.values;
  return (
    <FormDialog
      title={`Network and keys of ${item.name}`}
      description={rollout && EFFECTS[rollout.mode]}
      submit="Save"
      form={form}
      action={action}
      onSubmit={(patch) => (Object.keys(patch).length === 0 ? onClose() : action.run(patch))}
      onClose={onClose}
    >
      <AccessFields cloud={cloud} />
      <BastionFields />
      {cloud === "" ? <SecretFields /> : null}
    </FormDialog>
  );
}
