import { DoorOpen, Pencil } from "lucide-react";
import { SELF } from "~/platform/api/paths";
import type { Inbound } from "~/platform/api/types/vpn";
import { useWriteReason } from "~/platform/session/useWriteReason";
import { useMoveInbound } from "./useMoveInbound";
import { ActionsMenu } from "~/platform/kinds/ItemActions";
import type { ListedKind } from "~/platform/kinds/kind";
import { KindList, KindTable } from "~/platform/kinds/KindList";
import { FactCard } from "~/platform/kinds/KindPage";
import { itemPage } from "~/platform/kinds/kindPages";
import { useItems } from "~/platform/live/hooks";
import { useStreamed } from "~/platform/live/useList";
import { InboundMenu } from "./InboundMenu";
import { InboundFacts } from "./InboundFacts";
import { useOnlineOf } from "./useOnline";
import { Notice } from "~/platform/ui/Notice";
import { tableStyles as t } from "~/platform/ui/Table";
import { InboundHealth } from "./InboundHealth";

const INBOUNDS: ListedKind<Inbound> = {
  noun: "Inbound",
  title: "Inbounds",
  text: "Entry points into the VPN, each on one worker.",
  icon: DoorOpen,
  empty: "Open one on a worker and put it into a route; then users can connect.",
  path: `${SELF}/inbounds`,
  scope: "topology",
  useList: () => useStreamed("inbounds"),
  columns: [
    {
      name: "State",
      of: ({ status }) => (
        <span title={status.why}>
          <InboundHealth status={status} />
        </span>
      ),
    },
    {
      name: "Server",
      of: ({ nodeName, port, hopNames }) => (
        <>
          {nodeName}
          <span className={t["muted"]}>:{port}</span>
          {hopNames.map((name) => ` → ${name}`)}
        </>
      ),
    },
    { name: "Route", of: ({ routeName }) => routeName || <span className={t["muted"]}>None</span> },
    {
      name: "Protocol and transport",
      of: ({ stack, fallback }) => (
        <>
          {stack}
          {fallback ? <span className={t["muted"]}> · fallback</span> : null}
        </>
      ),
    },
    { name: "Site", of: (inbound) => inbound.masquerade || inbound.serverNames[0] },
    { name: "Online", of: (inbound) => <Online inbound={inbound} /> },
  ],
  create: { label: "New inbound", dialog: "new-inbound" },
  actions: [{ label: "Edit…", icon: Pencil, dialog: "edit-inbound" }],
  Menu: RowMenu,
  Cards: ({ item }) => (
    <FactCard title="Settings">
      <InboundFacts inbound={item} />
    </FactCard>
  ),
  Details: ({ item }) => (item.status.why ? <Notice tone="warn">{item.status.why}</Notice> : null),
};

export const Item = itemPage(INBOUNDS);

export function List() {
  return <KindList kind={INBOUNDS} searchIn={searchText} />;
}

/** The inbounds of a route or of a server, on its page. */
export function InboundsOf({ route, node }: { route?: string; node?: string }) {
  const items = useItems("inbounds").items.filter(
    (each) => each.route === route || each.node === node,
  );
  return items.length === 0 ? null : <KindTable kind={INBOUNDS} label="Inbounds" items={items} />;
}

function Online({ inbound }: { inbound: Inbound }) {
  return useOnlineOf(inbound).toLocaleString("en");
}

function RowMenu({ item }: { item: Inbound }) {
  const routes = useItems("routes").items;
  const reason = useWriteReason("topology");
  const { move } = useMoveInbound();
  return (
    <ActionsMenu name={item.name}>
      <InboundMenu inbound={item} routes={routes} onMove={move} reason={reason} />
    </ActionsMenu>
  );
}

function searchText(inbound: Inbound): string {
  const { name, hopNames, nodeName, routeName, masquerade, stack, serverNames } = inbound;
  return [name, ...hopNames, nodeName, routeName, masquerade, stack, ...serverNames].join(" ");
}
