package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.docker.DockerConnection.Listed;
import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.model.net.CidrBlock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A container's attachment to a bridge network. It lasts from the container's start until the container stops.
 *
 * @param container the engine's id
 * @param gateway the bridge's address with its prefix length
 * @param published Podman lists only the first of consecutive ports; see {@link #allPublished}
 */
record ContainerEndpoint(
        String container, String bridge, String address, String gateway, List<PortForwardRules.Forward> published) {

    /** Reads the endpoints from a list of containers, as the engine's API returns it. */
    static List<ContainerEndpoint> of(JsonNode containers) {
        List<ContainerEndpoint> all = new ArrayList<>();
        for (JsonNode container : containers) {
            for (var network : container.at("/NetworkSettings/Networks").properties()) {
                JsonNode settings = network.getValue();
                String gateway = settings.path("Gateway").asString("");
                String address = settings.path("IPAddress").asString("");
                if (!gateway.isEmpty()) {
                    all.add(new ContainerEndpoint(
                            container.required("Id").asString(),
                            network.getKey(),
                            address,
                            gateway + "/" + settings.path("IPPrefixLen").asInt(0),
                            published(container, address)));
                }
            }
        }
        return all;
    }

    private static List<PortForwardRules.Forward> published(JsonNode container, String address) {
        return container
                .path("Ports")
                .valueStream()
                .map(port -> new PortForwardRules.Forward(
                        port.path("PublicPort").asInt(0),
                        address,
                        port.path("PrivatePort").asInt(0)))
                .filter(forward -> forward.outside() > 0)
                .toList();
    }

    /** Returns the endpoints of a node's containers on Covey's bridges. */
    static List<ContainerEndpoint> ofNode(DockerConnection docker, String node) throws IOException {
        return of(docker.containersOf(node, Listed.RUNNING)).stream()
                .filter(each -> each.bridge().startsWith(BridgeNames.PREFIX))
                .toList();
    }

    /** Asks the engine for the container's details. */
    JsonNode inspect(DockerConnection docker) throws IOException {
        return docker.request("GET", "/containers/%s/json".formatted(container)).json();
    }

    /** Asks the engine for each published port. */
    List<PortForwardRules.Forward> allPublished(DockerConnection docker) throws IOException {
        List<PortForwardRules.Forward> all = new ArrayList<>();
        for (var port : inspect(docker).at("/NetworkSettings/Ports").properties()) {
            if (port.getKey().matches("[0-9]+/(tcp|udp)")) {
                int inside = Integer.parseInt(port.getKey().replaceFirst("/.*", ""));
                port.getValue()
                        .forEach(binding -> all.add(new PortForwardRules.Forward(
                                binding.path("HostPort").asInt(0), address, inside)));
            }
        }
        return all;
    }

    CidrBlock subnet() {
        return CidrBlock.parse(gateway).network();
    }

    /** Returns whether some table has rules for its subnet, and some table forwards each of its ports. */
    boolean hasRules(List<PortForwardRules> tables) {
        return tables.stream().anyMatch(table -> table.mentions(subnet().toString()))
                && published.stream()
                        .allMatch(port -> tables.stream().anyMatch(table -> table.forwards(port.outside(), address)));
    }
}
