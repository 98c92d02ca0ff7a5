import { useItems } from "~/platform/live/hooks";
import { Notice } from "~/platform/ui/Notice";
import { byId } from "~/platform/forms/choices";
import { useEnclosingForm } from "~/platform/forms/useForm";

const MODES = [
  { value: "all", label: "Everything" },
  { value: "except", label: "All but a list" },
  { value: "only", label: "Only a list" },
] as const;

/** Chooses which traffic of a route or an inbound goes through the VPN. */
export function SplitFields(props: { of: "route" | "inbound" }) {
  const form = useEnclosingForm<"UpdateRouteRequest" | "UpdateInboundRequest">();
  const lists = useItems("split-lists").items;
  const { split, splitList } = form.values;
  // A route has nothing to inherit, so its default means everything.
  const modes =
    props.of === "inbound"
      ? [{ value: "default", label: "As its route says" } as const, ...MODES]
      : split === "default"
        ? [{ ...MODES[0], value: split }, ...MODES.slice(1)]
        : MODES;
  return (
    <>
      <form.Select
        name="split"
        label="Through the VPN"
        hint="The user's own local network never is."
        choices={modes}
      />
      {split === "except" || split === "only" ? (
        <>
          <form.Select
            name="splitList"
            label="Split list"
            placeholder="Create one on the page Routes"
            value={splitList || lists[0]?.id}
            choices={byId(lists)}
          />
          <Notice tone="info" title="Not every app obeys this.">
            Happ, Streisand, v2rayN and v2rayNG get rules for each server. sing-box, Clash Verge,
            FlClash and Mihomo have one set for all servers: if a user's routes disagree, everything
            goes through the VPN. Hiddify, Karing, NekoBox, Shadowrocket and share links keep the
            app's own rules.
          </Notice>
        </>
      ) : (
        <form.Fixed name="splitList" value="" />
      )}
    </>
  );
}
