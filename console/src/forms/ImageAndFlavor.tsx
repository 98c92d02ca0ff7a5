import { asProblem } from "~/api/problem";
import { FieldRow } from "~/ui/Field";
import { Notice } from "~/ui/Notice";
import { useElasticFields } from "./elastic";
import { useOffer } from "./useOffer";
import { useRoom } from "./useRoom";

/** The image and flavor fields of an elastic cluster, side by side. */
export function ImageAndFlavor() {
  const { form, cloud } = useElasticFields();
  const { images, flavors, error } = useOffer(cloud);
  const room = useRoom(cloud === "" ? form.values.flavor : "");
  if (error) {
    return <Notice tone="bad">{asProblem(error).detail}</Notice>;
  }
  return (
    <FieldRow>
      <form.Select name="image" label="Image" placeholder="Choose one" choices={images} />
      <form.Select
        name="flavor"
        label="Flavor"
        hint={room}
        placeholder="Choose one"
        choices={flavors}
      />
    </FieldRow>
  );
}

/** Why no instance can be created yet. */
export function missing(image: boolean, flavor: boolean): string | undefined {
  if (!image) {
    return "There is no image yet: get one under Images.";
  }
  return flavor ? undefined : "There is no flavor yet: make one under Flavors.";
}
