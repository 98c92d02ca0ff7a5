package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.network.BridgeGateway;
import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.host.UnconfinedCommand;
import dev.covey.agent.platform.hoststate.ChangeCounters;
import dev.covey.agent.platform.hoststate.HostResource;
import dev.covey.agent.platform.hoststate.NetworkDevice;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The bridges and the packet rules that the engine has set up for a node's running containers. An engine sets them up
 * when a container starts, and never checks them again. Podman can be asked to repeat the setup. Docker repeats it only
 * when it restarts, which would also stop the administrator's own containers.
 */
final class EngineNetworking implements HostResource {
    private static final Duration RELOAD_TIMEOUT = Duration.ofMinutes(1);

    /** A reload interrupts a container's traffic for a moment, so it is not repeated without end. */
    private static final int MAX_RELOADS = 10;

    private static final Pattern RULES_OFF = Pattern.compile("\"iptables\"\\s*:\\s*false");

    private final String node;
    private final DockerConnection docker;
    private final HostPrograms programs;

    /** How often each container has been reloaded since it was last found intact. */
    private final Map<ContainerEndpoint, Integer> reloads = new HashMap<>();

    private boolean podman = true;

    EngineNetworking(String node, DockerConnection docker, HostPrograms programs) {
        this.node = node;
        this.docker = docker;
        this.programs = programs;
    }

    @Override
    public long changeCounter(long now) {
        List<NetworkDevice> ports = NetworkDevice.startingWith(BridgeNames.PREFIX).stream()
                .flatMap(EngineNetworking::portsUp)
                .toList();
        return Objects.hash(ChangeCounters.netfilter(now), ChangeCounters.routes(now), ports);
    }

    @Override
    public Optional<String> drift() throws IOException {
        podman = docker.isPodman();
        Map<ContainerEndpoint, String> faults = faults(endpoints());
        reloads.keySet().retainAll(faults.keySet());
        return faults.values().stream().findFirst();
    }

    @Override
    public void apply() throws IOException {
        List<ContainerEndpoint> endpoints = endpoints();
        Set<String> bridges = brokenBridges(endpoints);
        for (ContainerEndpoint each : endpoints) {
            if (bridges.remove(each.bridge())
                    && NetworkDevice.find(each.bridge()).isPresent()) {
                String commands = """
                        link set dev %1$s up
                        address replace %2$s dev %1$s
                        route replace %3$s dev %1$s proto kernel scope link
                        """.formatted(each.bridge(), each.gateway(), each.subnet());
                programs.pipe(commands, "ip", "-batch", "-");
            }
        }
        Set<ContainerEndpoint> broken = faults(endpoints).keySet();
        if (!podman && !broken.isEmpty()) {
            throw new IOException("Published ports may not answer, and new containers may not start.");
        }
        // A container that cannot be repaired must not hold up the others.
        Optional<IOException> failure = Optional.empty();
        for (ContainerEndpoint each : broken) {
            try {
                if (reloads.merge(each, 1, Integer::sum) <= MAX_RELOADS) {
                    reload(each);
                }
            } catch (IOException e) {
                failure = Optional.of(e);
            }
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /** The API has no such call. The container keeps its addresses. */
    private void reload(ContainerEndpoint endpoint) throws IOException {
        Path program = programs.find("podman").orElseThrow(() -> new IOException("The program podman is missing."));
        UnconfinedCommand.run(RELOAD_TIMEOUT, List.of(program.toString(), "network", "reload", endpoint.container()));
        String gateway = endpoint.gateway().replaceFirst("/.*", "");
        var _ = new BridgeGateway(InetAddress.ofLiteral(gateway), programs).pinMacAddress();
    }

    /**
     * Returns each container that lacks something, with a sentence that says what. It lists the containers again,
     * because one that has stopped meanwhile has lost its rules for a good reason.
     */
    private Map<ContainerEndpoint, String> faults(List<ContainerEndpoint> endpoints) throws IOException {
        Map<ContainerEndpoint, String> faults = new LinkedHashMap<>();
        Set<String> bridges = brokenBridges(endpoints);
        endpoints.stream()
                .filter(each -> bridges.contains(each.bridge()))
                .forEach(each -> faults.put(
                        each,
                        "The containers' bridge %s was deleted, down, or without its address or route."
                                .formatted(each.bridge())));
        withoutRules(endpoints)
                .forEach(each -> faults.putIfAbsent(
                        each,
                        "%s's firewall rules for the containers were deleted."
                                .formatted(podman ? "Podman" : "Docker")));
        unplugged(endpoints)
                .forEach(each -> faults.putIfAbsent(
                        each, "The container at %s was cut off from its bridge.".formatted(each.address())));
        if (!faults.isEmpty()) {
            faults.keySet().retainAll(endpoints());
        }
        return faults;
    }

    private List<ContainerEndpoint> withoutRules(List<ContainerEndpoint> endpoints) {
        boolean hasNoRules = !podman
                && RULES_OFF
                        .matcher(KernelFiles.read(Path.of("/etc/docker/daemon.json")))
                        .find();
        if (endpoints.isEmpty() || hasNoRules) {
            return List.of();
        }
        List<PortForwardRules> tables = PortForwardRules.read(programs);
        return endpoints.stream().filter(each -> !each.hasRules(tables)).toList();
    }

    private Set<String> brokenBridges(List<ContainerEndpoint> endpoints) {
        Map<String, Boolean> intact = new HashMap<>();
        endpoints.forEach(each -> intact.computeIfAbsent(each.bridge(), _ -> isRouted(each)));
        intact.values().removeIf(Boolean::booleanValue);
        return new HashSet<>(intact.keySet());
    }

    private boolean isRouted(ContainerEndpoint endpoint) {
        try {
            return !programs.output(
                            "ip", "-4", "route", "show", endpoint.subnet().toString(), "dev", endpoint.bridge())
                    .isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the containers whose virtual cable is gone, down or out of its bridge. */
    private List<ContainerEndpoint> unplugged(List<ContainerEndpoint> endpoints) {
        List<ContainerEndpoint> found = new ArrayList<>();
        endpoints.stream()
                .collect(Collectors.groupingBy(ContainerEndpoint::bridge))
                .forEach((bridge, attached) -> {
                    List<NetworkDevice> ports = NetworkDevice.find(bridge).stream()
                            .flatMap(EngineNetworking::portsUp)
                            .toList();
                    // A /sys from another network namespace shows no bridge. brokenBridges finds one that is gone.
                    if (ports.size() < attached.size()
                            && NetworkDevice.find(bridge).isPresent()) {
                        attached.stream()
                                .filter(each -> isUnplugged(each, ports))
                                .forEach(found::add);
                    }
                });
        return found;
    }

    private static Stream<NetworkDevice> portsUp(NetworkDevice bridge) {
        return bridge.ports().stream().filter(NetworkDevice::isUp);
    }

    /** The container's end of the cable is named after the index of the other end, as in {@code eth0@if7}. */
    private boolean isUnplugged(ContainerEndpoint endpoint, List<NetworkDevice> ports) {
        try {
            String pid = endpoint.inspect(docker).at("/State/Pid").asString("0");
            String links = programs.output("nsenter", "--net=/proc/" + pid + "/ns/net", "ip", "-oneline", "link");
            return ports.stream().noneMatch(port -> links.contains("@if" + port.index() + ":"));
        } catch (IOException e) {
            return false; // it has just stopped
        }
    }

    private List<ContainerEndpoint> endpoints() throws IOException {
        return ContainerEndpoint.ofNode(docker, node);
    }

    @Override
    public boolean asksEngine() {
        return true;
    }

    @Override
    public String remedy() {
        return podman
                ? "Run 'podman network reload --all' on that node."
                : "Run 'systemctl restart docker' on that node, which restarts its containers.";
    }
}
