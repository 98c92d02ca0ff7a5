import { useState } from "react";
import type { Cluster } from "~/api/types/cluster";
import { More } from "~/ui/More";
import { SelectField } from "~/ui/SelectField";
import { Switch } from "~/ui/Switch";
import { FormDialog } from "./FormDialog";
import { ImageAndFlavor } from "./ImageAndFlavor";
import { LifecycleFields, lifecycleBody, lifecycleOf } from "./LifecycleFields";
import { fieldError } from "./useAction";
import { useFields } from "./useFields";
import { useRollout } from "./useRollout";

const MODES = [
  {
    value: "rolling",
    label: "Replace them now",
    hint: "One after the other.",
  },
  {
    value: "canary",
    label: "Replace one, and wait",
    hint: "Check the result, then roll out again to replace the others.",
  },
  {
    value: "lazy",
    label: "Leave them",
    hint: "Only instances created from now on use the new image.",
  },
] as const;

const ROLLOUTS = {
  rolling: { mode: "rolling" },
  canary: { mode: "rolling", canary: 1 },
  lazy: { mode: "lazy" },
} as const;

const IN_PLACE = { maxSurge: 0, maxUnavailable: 1 };
const SURGE = { maxSurge: 1, maxUnavailable: 0 };

/** Rolls out another image or flavor to an elastic cluster. */
export default function RolloutCluster(props: { item: Cluster; image?: string; onClose(): void }) {
  const { item, onClose } = props;
  const [fields, set] = useFields<{ image: string; flavor: string; mode: keyof typeof ROLLOUTS }>({
    image: props.image ?? item.elastic?.image ?? "",
    flavor: item.elastic?.flavor ?? "",
    mode: "rolling",
  });
  const wasInPlace = item.elastic?.rollout.maxSurge === 0;
  const [inPlace, setInPlace] = useState(wasInPlace);
  const limits = inPlace ? IN_PLACE : SURGE;
  // The cluster's own limits apply unless the switch is changed.
  const rolloutOverride = { ...ROLLOUTS[fields.mode], ...(inPlace === wasInPlace ? {} : limits) };
  const action = useRollout(item.id, onClose);
  const { image, flavor, mode } = fields;
  const cloud = item.elastic?.cloud ?? "";
  const [before] = useState(() => lifecycleOf(item.elastic));
  const [lifecycle, setLifecycle] = useFields(before);
  const body = { image, flavor, rolloutOverride, ...lifecycleBody(lifecycle, before, cloud) };
  return (
    <FormDialog
      title={`New image for ${item.name}`}
      description="If the new instances do not become healthy, the update is rolled back."
      submit="Roll out"
      action={action}
      fields={["image", "flavor", ...Object.keys(before)]}
      onSubmit={() => void action.run(body)}
      onClose={onClose}
    >
      <ImageAndFlavor fields={fields} set={set} problem={action.problem} cloud={cloud} />
      <SelectField
        label="Running instances"
        value={mode}
        choices={MODES}
        onChange={set("mode")}
        error={fieldError(action.problem, "rollout.mode")}
      />
      <Switch
        label="Replace in place"
        hint="For full workers: each old instance stops first, so one fewer serves meanwhile."
        checked={inPlace}
        onChange={setInPlace}
      />
      <More label="Release command and time-outs" wrong={(action.problem?.field ?? "") in before}>
        <LifecycleFields
          fields={lifecycle}
          set={setLifecycle}
          problem={action.problem}
          cloud={cloud}
        />
      </More>
    </FormDialog>
  );
}
