import { Server } from "lucide-react";
import { SELF } from "~/platform/api/paths";
import type { Node } from "~/platform/api/types/cluster";
import { rolesOf } from "~/cluster/joining/joining";
import { InfoCard, PanelCard } from "~/platform/kinds/KindPage";
import { kindPages } from "~/platform/kinds/kindPages";
import { type Listed, useStreamed } from "~/platform/live/useList";
import { asSeenBy, useMasters } from "~/platform/live/useMasters";
import { InboundsOf } from "~/vpn/inbounds/InboundsPage";
import { NodeActions } from "~/cluster/servers/NodeActions";
import { NodeCharts } from "~/cluster/servers/NodeCharts";
import { NodeClaims } from "~/cluster/servers/NodeClaims";
import { NodeLinks } from "~/cluster/servers/NodeLinks";
import { NodeCondition, NodeFacts, NodeWarnings } from "~/app/map/NodePanel";
import { NodeWorkloads } from "~/cluster/servers/NodeWorkloads";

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
