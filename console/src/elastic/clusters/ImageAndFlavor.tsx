import { useState } from "react";
import { asProblem } from "~/platform/api/problem";
import { useItems } from "~/platform/live/hooks";
import { FieldRow } from "~/platform/ui/Field";
import { Notice } from "~/platform/ui/Notice";
import { Switch } from "~/platform/ui/Switch";
import { SIZE, THOUSANDTHS, zeroAsEmpty } from "~/platform/forms/codecs";
import { useElasticFields } from "./useElasticForm";
import { RegistryLogin } from "~/guests/images/RegistryLogin";
import { useOffer } from "~/guests/instances/useOffer";
import { useRoom } from "~/guests/instances/useRoom";

const PROCESSORS = zeroAsEmpty(THOUSANDTHS);
const MEMORY = zeroAsEmpty(SIZE);

/** The image and the size of an elastic cluster's instances. */
export function ImageAndFlavor() {
  const { form, cloud } = useElasticFields();
  const onWorkers = cloud === "";
  const { images, flavors, error } = useOffer(cloud);
  const stored = useItems("images").items;
  const room = useRoom(onWorkers ? form.values.flavor : "");
  const [pulls, setPulls] = useState(form.values.image === "");
  if (error) {
    return <Notice tone="bad">{asProblem(error).detail}</Notice>;
  }
  function choosePull(next: boolean) {
    setPulls(next);
    form.set("image", stored.find(({ id }) => next && id === form.values.image)?.reference ?? "");
  }
  return (
    <>
      {onWorkers ? (
        <Switch label="Pull from a registry" checked={pulls} onChange={choosePull} />
      ) : null}
      {onWorkers && pulls ? (
        <FieldRow>
          <form.Text
            name="image"
            label="Image"
            optional={false}
            placeholder="nginx:stable"
            autoCapitalize="none"
          />
          <RegistryLogin />
        </FieldRow>
      ) : (
        <form.Select name="image" label="Image" placeholder="Choose one" choices={images} />
      )}
      <form.Select
        name="flavor"
        label="Flavor"
        hint={room}
        placeholder={onWorkers ? "None" : "Choose one"}
        none={onWorkers ? "None" : undefined}
        choices={flavors}
      />
      {onWorkers && form.values.flavor === "" ? (
        <FieldRow>
          <form.Text name="cpuMillis" label="Processors" as={PROCESSORS} placeholder="No limit" />
          <form.Text name="memoryBytes" label="Memory" as={MEMORY} placeholder="No limit" />
        </FieldRow>
      ) : null}
    </>
  );
}
