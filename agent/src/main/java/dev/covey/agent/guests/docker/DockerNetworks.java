package dev.covey.agent.guests.docker;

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
import dev.covey.agent.guests.network.BridgeGateway;
import dev.covey.agent.guests.network.BridgeNames;
import dev.covey.agent.guests.network.HostPrograms;
import dev.covey.agent.guests.network.HostsFiles;
import dev.covey.model.PrivateSubnet;
import dev.covey.wire.v1.NetworkAttachmentItem;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and deletes the bridge networks of one node's containers. */
record DockerNetworks(String node, HostsFiles files, HostPrograms programs) {

    private static final Logger LOG = LoggerFactory.getLogger(DockerNetworks.class);

    /** Leaves room for the overhead of the tunnels. */
    private static final String MTU = "1420";

    /** Configures a new container to join a network, creating the network if necessary. */
    void attach(DockerClient docker, NetworkAttachmentItem attachment, HostConfig container) throws IOException {
        String bridge = ensureNetwork(docker, attachment);
        container
                .withNetworkMode(bridge)
                .withBinds(new Bind(
                        files.file(bridge).toString(), new Volume("/etc/hosts"), AccessMode.ro, SELContext.shared));
    }

    /** Creates the network if it is missing and returns its name. */
    private String ensureNetwork(DockerClient docker, NetworkAttachmentItem attachment) {
        String name = BridgeNames.name(node, attachment.getNetwork());
        boolean there = docker.listNetworksCmd().withNameFilter(name).exec().stream()
                .anyMatch(network -> network.getName().equals(name));
        if (!there) {
            PrivateSubnet range = PrivateSubnet.parse(attachment.getRange());
            docker.createNetworkCmd()
                    .withName(name)
                    .withDriver("bridge")
                    .withLabels(Map.of(DockerEngine.NODE, node))
                    .withOptions(Map.of("com.docker.network.bridge.name", name, "com.docker.network.driver.mtu", MTU))
                    .withIpam(new Network.Ipam()
                            .withConfig(new Network.Ipam.Config()
                                    .withSubnet(range.toString())
                                    .withGateway(range.gateway())))
                    .exec();
        }
        return name;
    }

    /** Pins the MAC addresses of a container's bridges; see {@link BridgeGateway#pinMacAddress}. */
    void pinMacAddresses(DockerClient docker, String container) throws IOException {
        var networks = docker.inspectContainerCmd(container)
                .exec()
                .getNetworkSettings()
                .getNetworks();
        for (ContainerNetwork each : networks.values()) {
            String gateway = each.getGateway();
            if (gateway != null
                    && !gateway.isEmpty()
                    && !new BridgeGateway(InetAddress.getByName(gateway), programs).pinMacAddress()) {
                LOG.warn(
                        "Instances may lose connections when others start: cannot set the MAC"
                                + " address of the bridge at {}. Install the iproute2 package.",
                        gateway);
            }
        }
    }

    /** Deletes the networks that no container uses. */
    void prune(DockerClient docker) throws IOException {
        Set<String> used = used(docker);
        for (Network network : docker.listNetworksCmd().exec()) {
            String name = network.getName();
            if (node.equals(network.getLabels().get(DockerEngine.NODE)) && !used.contains(name)) {
                try {
                    docker.removeNetworkCmd(name).exec();
                    files.forget(name);
                } catch (DockerException e) {
                    LOG.debug("network {} is in use", name, e);
                }
            }
        }
    }

    /** Includes stopped containers: Docker would delete their network and then fail to start them. */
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
