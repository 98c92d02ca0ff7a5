import { useState } from "react";
import { apiPath } from "~/api/paths";
import type { Cluster, Elastic } from "~/api/types/cluster";
import { useList } from "~/live/useList";
import { AccessFields } from "./AccessFields";
import { BastionFields, noBastion } from "./BastionFields";
import { FormDialog } from "./FormDialog";
import { SecretFields, secretsPatch, usesOf } from "./SecretFields";
import { changed, useFields } from "./useFields";
import { useRollout } from "./useRollout";

const EFFECTS = {
  rolling: "Changing the network or key replaces running instances one at a time.",
  lazy: "Running instances keep their network and key until the next rollout replaces them.",
};

/** Edits an elastic cluster's private network, keypair, bastion and secrets. */
export default function AccessElastic(props: { item: Cluster; onClose(): void }) {
  return props.item.elastic === undefined ? null : <Form {...props} elastic={props.item.elastic} />;
}

function Form(props: { item: Cluster; elastic: Elastic; onClose(): void }) {
  const { item, onClose } = props;
  const [before] = useState(() => accessOf(props.elastic));
  const { cloud } = props.elastic;
  const [fields, set] = useFields(before);
  const [secrets] = useState(props.elastic.secrets);
  const [uses, setUses] = useState(() => usesOf(secrets));
  const clouds = useList(apiPath("clouds")).items ?? [];
  const action = useRollout(item.id, onClose);
  const reason = noBastion(
    fields,
    clouds.find(({ id }) => id === cloud),
  );

  function submit() {
    const createBastion = fields.createBastion && reason === undefined;
    const { bastionImage, ...access } = changed(before, { ...fields, createBastion });
    const rest = { ...access, ...secretsPatch(uses, secrets) };
    const patch = createBastion && bastionImage !== undefined ? { ...rest, bastionImage } : rest;
    if (Object.keys(patch).length === 0) {
      onClose();
    } else {
      void action.run(patch);
    }
  }

  return (
    <FormDialog
      title={`Network and keys of ${item.name}`}
      description={EFFECTS[props.elastic.rollout.mode]}
      submit="Save"
      action={action}
      fields={["backendNetwork", "keypair", "bastionImage", "secrets"]}
      onSubmit={submit}
      onClose={onClose}
    >
      <AccessFields fields={fields} set={set} problem={action.problem} cloud={cloud} />
      <BastionFields
        requested={fields.createBastion}
        onToggle={set("createBastion")}
        image={fields.bastionImage}
        onImage={set("bastionImage")}
        problem={action.problem}
        cloud={cloud}
        reason={reason}
      />
      {cloud === "" ? (
        <SecretFields uses={uses} onChange={setUses} problem={action.problem} />
      ) : null}
    </FormDialog>
  );
}

function accessOf({ backendNetwork, keypair, createBastion, bastionImage, image }: Elastic) {
  return {
    backendNetwork,
    keypair,
    createBastion,
    bastionImage: bastionImage === image ? "" : bastionImage,
  };
}
