import { Plus } from "lucide-react";
import { useItems } from "~/platform/live/hooks";
import { Button } from "~/platform/ui/Button";
import { FieldRow } from "~/platform/ui/Field";
import { SelectField } from "~/platform/ui/SelectField";
import { COUNT_OR_NONE } from "~/platform/forms/codecs";
import { nodeChoice, nodeReason } from "./inbound";
import { useEnclosingForm } from "~/platform/forms/useForm";

const MAX_HOPS = 4;
const NO_HOP = "-";

/** The workers that an inbound's traffic passes after its entry. */
export function HopFields({ entry }: { entry: string }) {
  const form = useEnclosingForm<"UpdateInboundRequest">();
  const { hops } = form.values;
  const others = useItems("nodes").items.filter(
    (n) => n.roles.includes("worker") && n.id !== entry,
  );
  const free = others.find((n) => !hops.includes(n.id) && nodeReason(n) === undefined);
  const choices = (own: string) => [
    ...others.filter((n) => n.id === own || !hops.includes(n.id)).map(nodeChoice),
    ...(others.some((n) => n.id === own) ? [] : [{ value: own, label: "Choose another worker" }]),
    { value: NO_HOP, label: "Remove this hop" },
  ];
  const full = hops.length === MAX_HOPS ? "A chain has at most five workers." : undefined;
  return (
    <>
      <form.Fixed name="hops" value={hops} showsError={hops.length > 0} />
      {hops.map((hop, at) => (
        <SelectField
          // oxlint-disable-next-line react/no-array-index-key -- A field is its place in the chain.
          key={at}
          label={`Hop ${at + 2}${at === hops.length - 1 ? ", the exit" : ""}`}
          value={hop}
          choices={choices(hop)}
          onChange={(id) =>
            form.set(
              "hops",
              hops.with(at, id).filter((each) => each !== NO_HOP),
            )
          }
          error={at === 0 ? form.error("hops") : undefined}
        />
      ))}
      <div>
        <Button
          icon={<Plus size={14} />}
          reason={free === undefined ? "No other worker is ready." : full}
          onClick={() => free && form.set("hops", [...hops, free.id])}
        >
          Add a hop
        </Button>
      </div>
      {hops.length === 0 ? (
        <>
          <form.Fixed name="hopMasquerades" value={[]} />
          <form.Fixed name="hopPort" value={0} />
        </>
      ) : (
        <FieldRow>
          <form.Text
            name="hopMasquerades"
            label="Sites of the hops"
            hint="One masquerade for all, or one each."
            placeholder="The inbound's"
          />
          <form.Text
            name="hopPort"
            label="Port of the hops"
            as={COUNT_OR_NONE}
            placeholder="A free one"
          />
        </FieldRow>
      )}
    </>
  );
}
