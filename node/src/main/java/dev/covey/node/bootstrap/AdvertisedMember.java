package dev.covey.node.bootstrap;

import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A master or witness as listed by {@code /v1/join:check}.
 *
 * @param witness whether it only votes
 * @param address its preferred address
 * @param lost whether the cluster has not heard from it
 * @param links all of its network links; a master that lists none has one network link, at {@code address}
 */
record AdvertisedMember(
        String name, boolean witness, String address, boolean lost, List<NodeLink> links, NodePorts ports) {

    AdvertisedMember {
        links = List.copyOf(links);
    }

    static AdvertisedMember of(JsonNode master) {
        String address = master.path("address").asString("");
        List<NodeLink> links = new ArrayList<>();
        master.path("links").forEach(link -> links.add(Json.read(link, NodeLink.class)));
        return new AdvertisedMember(
                master.path("name").asString(""),
                master.path("witness").asBoolean(false),
                address,
                master.path("lost").asBoolean(false),
                links.isEmpty() ? List.of(new NodeLink(0, address, 0)) : links,
                Json.read(master.path("ports"), NodePorts.class));
    }

    /**
     * Returns whether a network link is required. The preferred link is required, and so are the links that both nodes
     * have.
     */
    boolean needs(NodeLink link, List<NodeLink> others) {
        return link.address().equals(address) || has(others, link.number());
    }

    /** Whether a network link with the same number is among them. */
    static boolean has(List<NodeLink> links, int number) {
        return links.stream().anyMatch(link -> link.number() == number);
    }
}
