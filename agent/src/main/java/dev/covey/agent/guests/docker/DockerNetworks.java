package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.docker.DockerConnection.Listed;
import dev.covey.agent.guests.network.BridgeGateway;
import dev.covey.agent.guests.network.DnsmasqProcess;
import dev.covey.agent.guests.network.HostsFiles;
import dev.covey.agent.guests.network.PublishedPorts;
import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.guests.PrivateSubnet;
import dev.covey.model.json.Json;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.NetworkAttachmentItem;
import dev.covey.wire.v1.PortItem;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Creates and deletes the bridge networks of one node's containers. */
final class DockerNetworks {

    private static final Logger LOG = LoggerFactory.getLogger(DockerNetworks.class);

    /** Leaves room for the overhead of the tunnels. */
    private static final String MTU = "1420";

    private static final String PODMAN_CREATE = "/v4.0.0/libpod/networks/create";

    private final String node;
    private final HostsFiles files;
    private final HostPrograms programs;
    private final ReadWriteLock pruning = new ReentrantReadWriteLock();

    /** Creates a container, and perhaps its network. */
    @FunctionalInterface
    interface Creation {
        void run() throws IOException;
    }

    DockerNetworks(String node, HostsFiles files, HostPrograms programs) {
        this.node = node;
        this.files = files;
        this.programs = programs;
    }

    /** Keeps a new network from being pruned before its container exists. Several creations may run at once. */
    void withoutPruning(Creation creation) throws IOException {
        pruning.readLock().lock();
        try {
            creation.run();
        } finally {
            pruning.readLock().unlock();
        }
    }

    /** Configures the published ports of a new container. */
    static void publish(InstanceItem instance, ObjectNode container) {
        ObjectNode exposed = container.putObject("ExposedPorts");
        ObjectNode bindings = container.withObjectProperty("HostConfig").putObject("PortBindings");
        for (PortItem port : instance.getPortsList()) {
            String inside = port.getInside() + "/" + PublishedPorts.protocol(port);
            exposed.putObject(inside);
            bindings.withArrayProperty(inside)
                    .addObject()
                    .put("HostIp", port.getAddress())
                    .put("HostPort", String.valueOf(port.getOutside()));
        }
    }

    /** Configures a new container to join a network, creating the network if necessary. */
    void attach(DockerConnection docker, InstanceItem instance, ObjectNode container) throws IOException {
        NetworkAttachmentItem attachment = instance.getNetwork();
        String bridge = ensureNetwork(docker, attachment);
        container
                .withObjectProperty("HostConfig")
                .put("NetworkMode", bridge)
                .withArrayProperty("Binds")
                .add(hostsFile(instance) + ":/etc/hosts:ro,z");
        if (DnsmasqProcess.isAvailable(programs)) {
            String gateway = PrivateSubnet.parse(attachment.getRange()).gateway();
            container.withObjectProperty("HostConfig").putArray("Dns").add(gateway);
        }
        container
                .putObject("NetworkingConfig")
                .putObject("EndpointsConfig")
                .putObject(bridge)
                .putObject("IPAMConfig")
                .put("IPv4Address", attachment.getAddress());
    }

    /** Writes the hosts file of a container's network again if it is missing. */
    void restoreHostsFile(InstanceItem instance) throws IOException {
        if (instance.hasNetwork()) {
            var _ = hostsFile(instance);
        }
    }

    private Path hostsFile(InstanceItem instance) throws IOException {
        return files.file(
                BridgeNames.name(node, instance.getNetwork().getNetwork()),
                instance.getProcess().getExtraHostsList().stream()
                        .map(entry -> entry.replaceFirst("(.*)=(.*)", "$2 $1\n"))
                        .collect(Collectors.joining()));
    }

    /**
     * Configures a new container that is in no network. It does not join the engine's default bridge, where the filter
     * could not tell it from the administrator's own containers.
     */
    void attachAlone(DockerConnection docker, InstanceItem instance, ObjectNode container) throws IOException {
        String name = instance.getNode() ? BridgeNames.forNodes(node) : BridgeNames.shared(node);
        if (!exists(docker, name)) {
            createWithAnyRange(docker, name);
        }
        ObjectNode host = container.withObjectProperty("HostConfig").put("NetworkMode", name);
        instance.getProcess()
                .getExtraHostsList()
                .forEach(entry -> host.withArrayProperty("ExtraHosts").add(entry.replace('=', ':')));
    }

    private void createWithAnyRange(DockerConnection docker, String name) throws IOException {
        if (docker.isPodman()) {
            docker.request("POST", PODMAN_CREATE).body(podmanBridge(name)).send();
        } else {
            docker.request("POST", "/networks/create").body(bridge(name)).send();
        }
    }

    /** Podman's Docker API always adds a name server, which needs port 53 and knows only this worker's containers. */
    private ObjectNode podmanBridge(String name) {
        ObjectNode network = Json.object()
                .put("name", name)
                .put("driver", "bridge")
                .put("network_interface", name)
                .put("dns_enabled", false);
        network.putObject("labels").put(DockerEngine.NODE, node);
        return network;
    }

    private ObjectNode bridge(String name) {
        ObjectNode network = Json.object().put("Name", name).put("Driver", "bridge");
        network.putObject("Labels").put(DockerEngine.NODE, node);
        network.putObject("Options").put("com.docker.network.bridge.name", name);
        return network;
    }

    private static boolean exists(DockerConnection docker, String name) throws IOException {
        return docker.request("GET", "/networks")
                .query("filters", Json.text(Map.of("name", List.of(name))))
                .json()
                .valueStream()
                .anyMatch(network -> network.path("Name").asString("").equals(name));
    }

    /** Creates the network if it is missing and returns its name. */
    private String ensureNetwork(DockerConnection docker, NetworkAttachmentItem attachment) throws IOException {
        String name = BridgeNames.name(node, attachment.getNetwork());
        if (exists(docker, name)) {
            return name;
        }
        PrivateSubnet range = PrivateSubnet.parse(attachment.getRange());
        deleteAbandoned(docker, range);
        if (docker.isPodman()) {
            ObjectNode network = podmanBridge(name);
            network.putObject("options").put("mtu", MTU);
            network.putArray("subnets")
                    .addObject()
                    .put("subnet", range.toString())
                    .put("gateway", range.gateway());
            docker.request("POST", PODMAN_CREATE).body(network).send();
            return name;
        }
        ObjectNode network = bridge(name);
        network.withObjectProperty("Options").put("com.docker.network.driver.mtu", MTU);
        if (isDocker28(docker)) {
            // It would drop all that reaches a container from another interface, such as the tunnel.
            network.withObjectProperty("Options").put("com.docker.network.bridge.gateway_mode_ipv4", "nat-unprotected");
        }
        network.putObject("IPAM")
                .putArray("Config")
                .addObject()
                .put("Subnet", range.toString())
                .put("Gateway", range.gateway());
        docker.request("POST", "/networks/create").body(network).send();
        return name;
    }

    /**
     * Deletes an earlier network of Covey with this range, also that of an earlier node, unless a container uses it.
     * Every cluster starts with the same range, so it would keep a reinstalled server from running anything.
     */
    private void deleteAbandoned(DockerConnection docker, PrivateSubnet range) throws IOException {
        for (JsonNode network : docker.request("GET", "/networks").json()) {
            String name = network.required("Name").asString();
            if (network.path("Labels").has(DockerEngine.NODE)
                    && network.at("/IPAM/Config/0/Subnet").asString("").equals(range.toString())
                    && !used(docker.containers(Listed.ALL)).contains(name)) {
                docker.request("DELETE", "/networks/" + name).send();
            }
        }
    }

    /** Takes a stopped container out of its networks, and deletes those that are unused then. */
    void detach(DockerConnection docker, String instance) throws IOException {
        for (String name :
                docker.inspect(instance).at("/NetworkSettings/Networks").propertyNames()) {
            if (exists(docker, name)) {
                docker.request("POST", "/networks/" + name + "/disconnect")
                        .body(Json.object()
                                .put("Container", DockerConnection.name(instance))
                                .put("Force", true))
                        .send();
            }
        }
        prune(docker);
    }

    /** Docker 28 has version 1.48 of the API. Docker 27 refuses the option that it needs. */
    private static boolean isDocker28(DockerConnection docker) throws IOException {
        String version = docker.request("GET", "/_ping").responseHeader("Api-Version");
        return version.matches("1\\.(4[89]|[5-9][0-9])");
    }

    /** Pins the MAC addresses of a container's bridges; see {@link BridgeGateway#pinMacAddress}. */
    void pinMacAddresses(DockerConnection docker, String instance) throws IOException {
        for (JsonNode each : docker.inspect(instance).at("/NetworkSettings/Networks")) {
            String gateway = each.path("Gateway").asString("");
            if (!gateway.isEmpty() && !new BridgeGateway(InetAddress.getByName(gateway), programs).pinMacAddress()) {
                LOG.warn(
                        "Instances may lose connections when others start: cannot set the MAC"
                                + " address of the bridge at {}. Install the iproute2 package.",
                        gateway);
            }
        }
    }

    /** Deletes the networks that no container uses. */
    void prune(DockerConnection docker) throws IOException {
        pruning.writeLock().lock();
        try {
            deleteUnused(docker);
        } finally {
            pruning.writeLock().unlock();
        }
    }

    private void deleteUnused(DockerConnection docker) throws IOException {
        Set<String> used = used(docker.containersOf(node, Listed.ALL));
        for (JsonNode network : docker.request("GET", "/networks").json()) {
            String name = network.required("Name").asString();
            if (node.equals(network.path("Labels").path(DockerEngine.NODE).asString("")) && !used.contains(name)) {
                try {
                    docker.request("DELETE", "/networks/" + name).send();
                    files.forget(name);
                } catch (EngineRequest.Refused e) {
                    LOG.debug("network {} is in use", name, e);
                }
            }
        }
    }

    /** Stopped containers must be in the list: Docker would delete their network and then fail to start them. */
    private static Set<String> used(JsonNode containers) {
        return containers
                .valueStream()
                .flatMap(container -> container.at("/NetworkSettings/Networks").propertyNames().stream())
                .collect(Collectors.toSet());
    }
}
