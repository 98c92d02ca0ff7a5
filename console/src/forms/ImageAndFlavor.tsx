import { type ApiProblem, asProblem } from "~/api/problem";
import { FieldRow } from "~/ui/Field";
import { Notice } from "~/ui/Notice";
import { SelectField } from "~/ui/SelectField";
import { fieldError } from "./useAction";
import { useOffer } from "./useOffer";
import { useRoom } from "./useRoom";

/** The image and flavor fields, side by side. */
export function ImageAndFlavor(props: {
  fields: { image: string; flavor: string };
  set(name: "image" | "flavor"): (value: string) => void;
  problem: ApiProblem | undefined;
  /** The cloud's id; empty for the cluster's own workers. */
  cloud?: string;
}) {
  const { fields, set, problem } = props;
  const { cloud = "" } = props;
  const offer = useOffer(cloud);
  const room = useRoom(cloud === "" ? fields.flavor : "");
  if (offer.error) {
    return <Notice tone="bad">{asProblem(offer.error).detail}</Notice>;
  }
  return (
    <FieldRow>
      <SelectField
        label="Image"
        placeholder="Choose one"
        value={fields.image}
        choices={offer.images}
        onChange={set("image")}
        error={fieldError(problem, "image")}
      />
      <SelectField
        label="Flavor"
        hint={room}
        placeholder="Choose one"
        value={fields.flavor}
        choices={offer.flavors}
        onChange={set("flavor")}
        error={fieldError(problem, "flavor")}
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
