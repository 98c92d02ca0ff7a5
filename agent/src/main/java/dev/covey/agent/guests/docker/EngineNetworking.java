package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.network.BridgeGateway;
import dev.covey.agent.guests.network.BridgeNames;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.host.UnconfinedCommand;
import dev.covey.agent.platform.hoststate.ChangeCounters;
import dev.covey.agent.platform.hoststate.HostResource;
import dev.covey.agent.platform.hoststate.NetworkDevice;
import dev.covey.agent.platform.hoststate.NftablesTable;
import dev.covey.model.CidrBlock;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * The bridges and the packet rules that the engine has set up for a node's running containers. An engine does that when
 * a container starts, and never looks again. Podman can be asked to repeat it. Docker does so only when it restarts,
 * which would also stop the administrator's own containers.
 */
final class EngineNetworking implements HostResource {
    private static final Duration RELOAD_TIMEOUT = Duration.ofMinutes(1);

    /** A reload interrupts a container's traffic for a moment, so it is not repeated without end. */
    private static final int MAX_RELOADS = 10;

    private static final List<String> ENGINE_TABLES = List.of("inet netavark", "ip docker-bridges", "inet firewalld");
    private static final Pattern RULES_OFF = Pattern.compile("\"iptables\"\\s*:\\s*false");

    private final String node;
    private final DockerConnection docker;
    private final HostPrograms programs;

    /** How often each container has been reloaded since it was last found intact. */
    private final Map<Endpoint, Integer> reloads = new HashMap<>();

    private boolean podman = true;

    /**
     * A container's place on a bridge.
     *
     * @param gateway the bridge's address with its prefix length
     */
    private record Endpoint(String container, String bridge, String address, String gateway, boolean published) {
        String subnet() {
            return CidrBlock.parse(gateway).network().toString();
        }

        boolean hasRules(String rules) {
            return rules.contains(subnet()) && (!published || rules.contains(" " + address + ":"));
        }
    }

    EngineNetworking(String node, DockerConnection docker, HostPrograms programs) {
        this.node = node;
        this.docker = docker;
        this.programs = programs;
    }

    @Override
    public long changeCounter(long now) {
        return Objects.hash(ChangeCounters.netfilter(now), ChangeCounters.routes(now));
    }

    @Override
    public Optional<String> drift() throws IOException {
        podman = docker.isPodman();
        List<Endpoint> endpoints = endpoints();
        Set<String> brokenBridges = brokenBridges(endpoints);
        List<Endpoint> broken = broken(endpoints, brokenBridges);
        reloads.keySet().retainAll(broken);
        return broken.stream()
                .findFirst()
                .map(first -> brokenBridges.contains(first.bridge())
                        ? "The containers' bridge %s was deleted, down or without its address."
                                .formatted(first.bridge())
                        : "%s's firewall rules for the containers were deleted."
                                .formatted(podman ? "Podman" : "Docker"));
    }

    @Override
    public void apply() throws IOException {
        List<Endpoint> endpoints = endpoints();
        Set<String> bridges = brokenBridges(endpoints);
        for (Endpoint each : endpoints) {
            if (bridges.remove(each.bridge())
                    && NetworkDevice.find(each.bridge()).isPresent()) {
                String commands = "link set dev %1$s up\naddress replace %2$s dev %1$s\n"
                        .formatted(each.bridge(), each.gateway());
                programs.pipe(commands, "ip", "-batch", "-");
            }
        }
        List<Endpoint> broken = broken(endpoints, brokenBridges(endpoints));
        if (!podman && !broken.isEmpty()) {
            throw new IOException("Published ports may not answer, and new containers may not start.");
        }
        // A container that cannot be repaired must not hold up the others.
        Optional<IOException> failure = Optional.empty();
        for (Endpoint each : broken) {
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
    private void reload(Endpoint endpoint) throws IOException {
        Path program = programs.find("podman").orElseThrow(() -> new IOException("The program podman is missing."));
        UnconfinedCommand.run(RELOAD_TIMEOUT, List.of(program.toString(), "network", "reload", endpoint.container()));
        String gateway = endpoint.gateway().replaceFirst("/.*", "");
        var _ = new BridgeGateway(InetAddress.ofLiteral(gateway), programs).pinMacAddress();
    }

    /** Lists the containers again, because one that has stopped meanwhile has lost its rules for a good reason. */
    private List<Endpoint> broken(List<Endpoint> endpoints, Set<String> brokenBridges) throws IOException {
        boolean hasNoRules = !podman
                && RULES_OFF
                        .matcher(KernelFiles.read(Path.of("/etc/docker/daemon.json")))
                        .find();
        String rules = endpoints.isEmpty() || hasNoRules ? "" : rules();
        List<Endpoint> broken = new ArrayList<>(endpoints);
        broken.removeIf(each -> !brokenBridges.contains(each.bridge()) && (hasNoRules || each.hasRules(rules)));
        if (!broken.isEmpty()) {
            broken.retainAll(endpoints());
        }
        return broken;
    }

    private Set<String> brokenBridges(List<Endpoint> endpoints) {
        Map<String, Boolean> intact = new HashMap<>();
        endpoints.forEach(each -> intact.computeIfAbsent(each.bridge(), _ -> isRouted(each)));
        intact.values().removeIf(Boolean::booleanValue);
        return new HashSet<>(intact.keySet());
    }

    private boolean isRouted(Endpoint endpoint) {
        try {
            return !programs.output("ip", "-4", "route", "show", endpoint.subnet(), "dev", endpoint.bridge())
                    .isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the rules of every place where an engine keeps them, as text. */
    private String rules() {
        StringBuilder text = new StringBuilder();
        ENGINE_TABLES.forEach(table -> text.append(NftablesTable.list(programs, table)));
        try {
            text.append(programs.output("iptables", "-w", "5", "-t", "nat", "-S"));
        } catch (IOException e) {
            // The engine does not use iptables either.
        }
        return text.toString();
    }

    private List<Endpoint> endpoints() throws IOException {
        List<Endpoint> all = new ArrayList<>();
        for (JsonNode container : docker.containersOf(node).json()) {
            boolean published = container
                    .path("Ports")
                    .valueStream()
                    .anyMatch(port -> port.path("PublicPort").asInt(0) > 0);
            for (var network : container.at("/NetworkSettings/Networks").properties()) {
                JsonNode settings = network.getValue();
                String gateway = settings.path("Gateway").asString("");
                if (network.getKey().startsWith(BridgeNames.PREFIX) && !gateway.isEmpty()) {
                    all.add(new Endpoint(
                            container.required("Id").asString(),
                            network.getKey(),
                            settings.path("IPAddress").asString(""),
                            gateway + "/" + settings.path("IPPrefixLen").asInt(0),
                            published));
                }
            }
        }
        return all;
    }

    @Override
    public String remedy() {
        return podman
                ? "Run 'podman network reload --all' on that node."
                : "Run 'systemctl restart docker' on that node, which restarts its containers.";
    }
}
