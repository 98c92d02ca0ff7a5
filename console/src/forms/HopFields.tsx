import { Plus } from "lucide-react";
import type { ApiProblem } from "~/api/problem";
import type { Inbound } from "~/api/types/vpn";
import { useItems } from "~/live/hooks";
import { Button } from "~/ui/Button";
import { FieldRow, TextField } from "~/ui/Field";
import { SelectField } from "~/ui/SelectField";
import { nodeReason, parsePort } from "./inbound";
import { fieldError } from "./useAction";
import { changed, notANumber } from "./useFields";

const MAX_HOPS = 4;
const NO_HOP = "-";

export const HOP_FIELDS = ["hops", "hopMasquerades", "hopPort"];

interface Hops {
  hops: string[];
  sites: string;
  port: string;
}

export function hopFields(item?: Inbound): Hops {
  return {
    hops: item?.hops ?? [],
    sites: item?.hopMasquerades.join(", ") ?? "",
    port: item?.hopPort ? String(item.hopPort) : "",
  };
}

/** The settings that differ from `before`. */
export function hopChanges(before: Hops, next: Hops) {
  return changed(settings(before), settings(next.hops.length === 0 ? hopFields() : next));
}

function settings({ hops, sites, port }: Hops) {
  return {
    hops,
    hopMasquerades: sites.split(/[\s,]+/).filter(Boolean),
    hopPort: port === "" ? 0 : (parsePort(port) ?? notANumber(port)),
  };
}

/** The workers that an inbound's traffic passes after its entry. */
export function HopFields(props: {
  entry: string;
  value: Hops;
  problem: ApiProblem | undefined;
  onChange(value: Hops): void;
}) {
  const { value, problem } = props;
  const { hops } = value;
  const others = useItems("nodes").items.filter(
    (n) => n.roles.includes("worker") && n.id !== props.entry,
  );
  const free = others.find((n) => !hops.includes(n.id) && nodeReason(n) === undefined);
  const set = (part: Partial<Hops>) => props.onChange({ ...value, ...part });
  const choices = (own: string) => [
    ...others
      .filter((n) => n.id === own || !hops.includes(n.id))
      .map((n) => ({ value: n.id, label: n.name, hint: n.zone, reason: nodeReason(n) })),
    ...(others.some((n) => n.id === own) ? [] : [{ value: own, label: "Choose another worker" }]),
    { value: NO_HOP, label: "Remove this hop" },
  ];
  const full = hops.length === MAX_HOPS ? "A chain has at most five workers." : undefined;
  return (
    <>
      {hops.map((hop, at) => (
        <SelectField
          // oxlint-disable-next-line react/no-array-index-key -- A field is its place in the chain.
          key={at}
          label={`Hop ${at + 2}${at === hops.length - 1 ? ", the exit" : ""}`}
          value={hop}
          choices={choices(hop)}
          onChange={(id) => set({ hops: hops.with(at, id).filter((each) => each !== NO_HOP) })}
          error={at === 0 ? fieldError(problem, "hops") : undefined}
        />
      ))}
      <div>
        <Button
          icon={<Plus size={14} />}
          reason={free === undefined ? "No other worker is ready." : full}
          onClick={() => free && set({ hops: [...hops, free.id] })}
        >
          Add a hop
        </Button>
      </div>
      {hops.length === 0 ? null : (
        <FieldRow>
          <TextField
            label="Sites of the hops"
            hint="One masquerade for all, or one each."
            placeholder="The inbound's"
            value={value.sites}
            onChange={(sites) => set({ sites })}
            error={fieldError(problem, "hopMasquerades")}
          />
          <TextField
            label="Port of the hops"
            inputMode="numeric"
            placeholder="A free one"
            value={value.port}
            onChange={(port) => set({ port })}
            error={fieldError(problem, "hopPort")}
          />
        </FieldRow>
      )}
    </>
  );
}
