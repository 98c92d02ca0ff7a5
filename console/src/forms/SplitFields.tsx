import type { ApiProblem } from "~/api/problem";
import type { SplitMode } from "~/api/types/vpn";
import { useItems } from "~/live/hooks";
import { Notice } from "~/ui/Notice";
import { SelectField } from "~/ui/SelectField";
import { fieldError } from "./useAction";

export interface SplitValues {
  split: SplitMode;
  splitList: string;
}

const usesList = (mode: SplitMode) => mode === "except" || mode === "only";

/** Chooses which traffic of a route or an inbound goes through the VPN. */
export function SplitFields(props: {
  of: "route" | "inbound";
  values: SplitValues;
  onMode(mode: SplitMode): void;
  onList(id: string): void;
  problem: ApiProblem | undefined;
}) {
  const lists = useItems("split-lists").items;
  const { split, splitList } = props.values;
  const inherits = props.of === "inbound";
  return (
    <>
      <SelectField<SplitMode>
        label="Through the VPN"
        hint="The user's own local network never is."
        value={split === "default" && !inherits ? "all" : split}
        choices={[
          ...(inherits ? [{ value: "default", label: "As its route says" } as const] : []),
          { value: "all", label: "Everything" },
          { value: "except", label: "All but a list" },
          { value: "only", label: "Only a list" },
        ]}
        onChange={(mode) => {
          props.onMode(mode);
          props.onList(usesList(mode) ? splitList || (lists[0]?.id ?? "") : "");
        }}
      />
      {usesList(split) ? (
        <>
          <SelectField
            label="Split list"
            placeholder="Create one on the page Routes"
            value={splitList}
            choices={lists.map((list) => ({ value: list.id, label: list.name }))}
            onChange={props.onList}
            error={fieldError(props.problem, "splitList")}
          />
          <Notice tone="info" title="Not every app obeys this.">
            Happ, Streisand, v2rayN and v2rayNG get rules for each server. sing-box, Clash Verge,
            FlClash and Mihomo have one set for all servers: if a user's routes disagree, everything
            goes through the VPN. Hiddify, Karing, NekoBox, Shadowrocket and single links keep the
            app's own rules.
          </Notice>
        </>
      ) : null}
    </>
  );
}
