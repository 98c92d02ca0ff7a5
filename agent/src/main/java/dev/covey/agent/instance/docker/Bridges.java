package dev.covey.agent.instance.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.AccessMode;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Network;
import com.github.dockerjava.api.model.SELContext;
import com.github.dockerjava.api.model.Volume;
import dev.covey.agent.network.Bridge;
import dev.covey.agent.network.Gateway;
import dev.covey.agent.network.Names;
import dev.covey.agent.network.Programs;
import dev.covey.model.Subnet;
import dev.covey.wire.v1.SeatItem;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The networks that containers of one node are in. */
record Bridges(String node, Names names, Programs programs) {

    private static final Logger LOG = LoggerFactory.getLogger(Bridges.class);

    /** Smaller than usual, because some of it goes through tunnels. */
    private static final String LARGEST_PACKET = "1420";

    /** Has a container that is to be made in a network, which is made if need be. */
    void enter(DockerClient docker, SeatItem seat, HostConfig container) throws IOException {
        String bridge = needed(docker, seat);
        container
                .withNetworkMode(bridge)
                .withBinds(
                        new Bind(
                                names.file(bridge).toString(),
                                new Volume("/etc/hosts"),
                                AccessMode.ro,
                                SELContext.shared));
    }

    /** The name of one that is there now. */
    private String needed(DockerClient docker, SeatItem seat) {
        String name = Bridge.name(node, seat.getNetwork());
        boolean there =
                docker.listNetworksCmd().withNameFilter(name).exec().stream()
                        .anyMatch(network -> network.getName().equals(name));
        if (!there) {
            Subnet range = Subnet.parse(seat.getRange());
            docker.createNetworkCmd()
                    .withName(name)
                    .withDriver("bridge")
                    .withLabels(Map.of(DockerEngine.NODE, node))
                    .withOptions(
                            Map.of(
                                    "com.docker.network.bridge.name",
                                    name,
                                    "com.docker.network.driver.mtu",
                                    LARGEST_PACKET))
                    .withIpam(
                            new Network.Ipam()
                                    .withConfig(
                                            new Network.Ipam.Config()
                                                    .withSubnet(range.toString())
                                                    .withGateway(range.gateway())))
                    .exec();
        }
        return name;
    }

    /** Keeps the bridges of a container as they are, whatever comes and goes beside it. */
    void hold(DockerClient docker, String container) throws IOException {
        var networks =
                docker.inspectContainerCmd(container).exec().getNetworkSettings().getNetworks();
        for (ContainerNetwork each : networks.values()) {
            String gateway = each.getGateway();
            if (gateway != null
                    && !gateway.isEmpty()
                    && !new Gateway(InetAddress.getByName(gateway), programs).hold()) {
                LOG.warn(
                        "Instances may lose connections when others start: cannot set the MAC"
                                + " address of the bridge at {}. Install the iproute2 package.",
                        gateway);
            }
        }
    }

    /** Deletes those that no container is in any more. */
    void tidy(DockerClient docker) throws IOException {
        Set<String> used = used(docker);
        for (Network network : docker.listNetworksCmd().exec()) {
            String name = network.getName();
            if (node.equals(network.getLabels().get(DockerEngine.NODE)) && !used.contains(name)) {
                try {
                    docker.removeNetworkCmd(name).exec();
                    names.forget(name);
                } catch (DockerException e) {
                    LOG.debug("network {} is in use", name, e);
                }
            }
        }
    }

    /** Docker itself would let those go whose containers are all stopped, and not start them. */
    private Set<String> used(DockerClient docker) {
        return docker
                .listContainersCmd()
                .withShowAll(true)
                .withLabelFilter(Map.of(DockerEngine.NODE, node))
                .exec()
                .stream()
                .map(Container::getNetworkSettings)
                .filter(Objects::nonNull)
                .flatMap(settings -> settings.getNetworks().keySet().stream())
                .collect(Collectors.toSet());
    }
}
