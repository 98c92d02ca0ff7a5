import { Server } from "lucide-react";
import { SELF } from "~/api/paths";
import type { Node } from "~/api/types/cluster";
import { rolesOf } from "~/forms/joining";
import { InfoCard, PanelCard } from "~/kinds/KindPage";
import { kindPages } from "~/kinds/kindPages";
import { type Listed, useStreamed } from "~/live/useList";
import { asSeenBy, useMasters } from "~/live/useMasters";
import { InboundsOf } from "~/pages/inbounds/InboundsPage";
import { NodeActions } from "~/pages/map/NodeActions";
import { NodeCharts } from "~/pages/map/NodeCharts";
import { NodeClaims } from "~/pages/map/NodeClaims";
import { NodeLinks } from "~/pages/map/NodeLinks";
import { NodeCondition, NodeFacts, NodeWarnings } from "~/pages/map/NodePanel";
import { NodeWorkloads } from "~/pages/map/NodeWorkloads";

/** The cluster's nodes. Their pages show what the map's side panel shows. */
export const { List, Item } = kindPages<Node>({
  noun: "Server",
  title: "Servers",
  text: "The masters and workers of this cluster.",
  icon: Server,
  empty: "Connect a server over SSH, or join one with a command.",
  path: `${SELF}/servers`,
  scope: "topology",
  useList: useServers,
  columns: [
    { name: "State", of: (node) => <NodeCondition node={node} /> },
    { name: "Roles", of: (node) => rolesOf(node.roles) + (node.active ? ", active now" : "") },
    { name: "Address", of: (node) => <code>{node.publicAddress}</code> },
    { name: "Zone", of: (node) => node.zone },
    { name: "Version", of: (node) => node.status.version },
  ],
  create: { label: "Connect a server", dialog: "connect" },
  actions: [],
  Cards: ServerCards,
  Details: ({ item }) => <InboundsOf node={item.id} />,
});

function useServers(): Listed<Node> {
  const list = useStreamed("nodes");
  const masters = useMasters();
  return { ...list, items: list.items && asSeenBy(masters, list.items) };
}

function ServerCards({ item }: { item: Node }) {
  const worker = item.roles.includes("worker");
  return (
    <>
      <InfoCard title="Actions">
        <NodeWarnings node={item} />
        <NodeActions node={item} />
      </InfoCard>
      <PanelCard>
        <NodeCharts node={item.id} worker={worker} />
        <NodeLinks node={item.id} />
      </PanelCard>
      <PanelCard>
        <NodeFacts node={item} />
        {worker ? <NodeWorkloads node={item} /> : null}
        <NodeClaims node={item} />
      </PanelCard>
    </>
  );
}
