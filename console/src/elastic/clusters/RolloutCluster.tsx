import { useState } from "react";
import type { Cluster } from "~/platform/api/types/cluster";
import { More } from "~/platform/ui/More";
import { SelectField } from "~/platform/ui/SelectField";
import { Switch } from "~/platform/ui/Switch";
import { useElasticForm } from "./useElasticForm";
import { FormDialog } from "~/platform/forms/FormDialog";
import { ImageAndFlavor } from "./ImageAndFlavor";
import { LifecycleFields } from "./LifecycleFields";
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
  const form = useElasticForm(item, { image: props.image ?? item.elastic?.image });
  const action = useRollout(item.id, onClose);
  const [mode, setMode] = useState<keyof typeof ROLLOUTS>("rolling");
  const wasInPlace = item.elastic?.rollout.maxSurge === 0;
  const [inPlace, setInPlace] = useState(wasInPlace);
  const limits = inPlace ? IN_PLACE : SURGE;
  // The cluster's own limits apply unless the switch is changed.
  const rolloutOverride = { ...ROLLOUTS[mode], ...(inPlace === wasInPlace ? {} : limits) };
  const { image, flavor, cloud, login } = form.values;
  const registry = cloud === "" && /[:/]/.test(image) ? { login } : {};
  return (
    <FormDialog
      title={`New image for ${item.name}`}
      description="If the new instances do not become healthy, the update is rolled back."
      submit="Roll out"
      form={form}
      action={action}
      onSubmit={(patch) => action.run({ ...patch, ...registry, image, flavor, rolloutOverride })}
      onClose={onClose}
    >
      <ImageAndFlavor />
      <SelectField
        label="Running instances"
        value={mode}
        choices={MODES}
        onChange={(next) => setMode(next)}
      />
      <Switch
        label="Replace in place"
        hint="For full workers: each old instance stops first, so one fewer serves meanwhile."
        checked={inPlace}
        onChange={setInPlace}
      />
      <More label="Release command and time-outs">
        <LifecycleFields />
      </More>
    </FormDialog>
  );
}
