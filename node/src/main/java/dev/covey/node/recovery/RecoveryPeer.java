package dev.covey.node.recovery;

import dev.covey.agent.platform.host.LocalAddresses;
import dev.covey.cli.api.Api;
import dev.covey.master.vpn.inbounds.InboundWorkload;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.node.contact.EpochClient.MasterAddress;
import dev.covey.runtime.resource.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Another database member, as seen by the master that plans a recovery.
 *
 * @param endpoints where its API may be, best first
 * @param inbounds how many inbounds the cluster loses if this member is excluded
 */
record RecoveryPeer(String id, String name, List<HostPort> endpoints, int inbounds) {

    RecoveryPeer {
        endpoints = List.copyOf(endpoints);
    }

    MasterAddress masterAddress() {
        return new MasterAddress(id, endpoints);
    }

    /** Returns the other masters and witnesses from the database. */
    static List<RecoveryPeer> of(Resources resources, String self) {
        return resources.list(CoreKinds.NODE).stream()
                .filter(node -> !node.id().equals(self) && isMember(node))
                .map(node -> new RecoveryPeer(
                        node.id(),
                        node.name(),
                        endpoints(node.spec().links(), node.spec().ports().https()),
                        InboundWorkload.inboundsOn(resources, node.id()).size()))
                .toList();
    }

    private static boolean isMember(Resource<NodeSpec, NodeStatus> node) {
        return node.spec().mayVote();
    }

    /** Returns the other masters and witnesses from API responses. */
    static List<RecoveryPeer> of(Api.NodeList nodes, Api.InboundList inbounds, String self) {
        Map<String, Integer> counts = new HashMap<>();
        inbounds.items().forEach(each -> counts.merge(each.node(), 1, Integer::sum));
        return nodes.items().stream()
                .filter(node -> !node.id().equals(self) && isMember(node))
                .map(node -> new RecoveryPeer(
                        node.id(),
                        node.name(),
                        endpoints(links(node.linksJson()), (int) node.ports().https()),
                        counts.getOrDefault(node.id(), 0)))
                .toList();
    }

    private static boolean isMember(Api.Node node) {
        return node.roles().stream().anyMatch(role -> role.equals("master") || role.equals("witness"));
    }

    private static List<NodeLink> links(JsonNode links) {
        return links.valueStream().map(link -> Json.read(link, NodeLink.class)).toList();
    }

    private static List<HostPort> endpoints(List<NodeLink> links, int port) {
        return links.stream()
                .sorted(NodeLink.BEST_FIRST)
                .flatMap(link -> link.hostsFrom(LocalAddresses.list()).stream())
                .map(host -> new HostPort(host, port))
                .distinct()
                .toList();
    }
}
