package dev.covey.agent.guests.network;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.hoststate.NetworkDevice;
import dev.covey.agent.platform.hoststate.NftablesTable;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.SegmentItem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a name server for each private network that has containers on this worker (decision 104). Containers ask their
 * gateway on port 53, and the kernel redirects that to a port of Covey's. Port 53 thus stays free for other programs.
 * Methods block and are thread-safe.
 */
public final class NameServers implements StepLoop.Step {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final Path RUN = Path.of("/run");

    private final String node;
    private final int port;
    private final DesiredState desired;
    private final HostPrograms programs;
    private final NftablesTable table;
    private final StatusReporter report;

    /** Creates the name servers of the node with this id; starts none yet. They listen on a TCP and UDP port. */
    public NameServers(String node, int port, DesiredState desired, HostState host, StatusReporter report) {
        this.node = node;
        this.port = port;
        this.desired = desired;
        this.programs = host.programs();
        this.table = new NftablesTable(host, BridgeNames.table(node, "names"));
        this.report = report;
    }

    @Override
    public Duration step(long now) {
        return reconcile() ? POLL_INTERVAL : IDLE;
    }

    /**
     * Starts and stops the servers, and returns whether any is needed. Call it before a container starts, too. A
     * failure is a warning of the node, because the hosts file still has the network's names.
     */
    public synchronized boolean reconcile() {
        Map<String, String> wanted = assigned();
        List<String> warnings = new ArrayList<>();
        try {
            for (String bridge : started()) {
                // A deleted container may still be shutting down, and a restored cluster may not know one.
                if (NetworkDevice.find(bridge).isPresent()) {
                    wanted.putIfAbsent(bridge, server(bridge).names());
                } else if (!wanted.containsKey(bridge)) {
                    server(bridge).stop();
                }
            }
            if (wanted.isEmpty() || DnsmasqProcess.isAvailable(programs)) {
                table.apply(rules(wanted.keySet()));
                wanted.forEach((bridge, hosts) -> serve(bridge, hosts, warnings));
            } else {
                warnings.add(
                        "Containers find the names of their network only in /etc/hosts. For DNS, install dnsmasq with 'covey node prepare' before they are created.");
            }
        } catch (IOException e) {
            warnings.add(failure(e));
        }
        report.warnings("name-servers", warnings.stream().distinct().toList());
        return !wanted.isEmpty();
    }

    /** It may start before the engine has created the bridge, and then listens as soon as the bridge appears. */
    private void serve(String bridge, String hosts, List<String> warnings) {
        try {
            server(bridge)
                    .serve(
                            hosts,
                            List.of(
                                    "--bind-dynamic",
                                    "--interface=" + bridge,
                                    "--except-interface=lo",
                                    "--port=" + port));
        } catch (IOException e) {
            warnings.add(failure(e));
        }
    }

    private static String failure(IOException cause) {
        return "Containers in private networks have no name server: " + cause.getMessage();
    }

    /** Returns the hosts of each bridge that an assigned container needs. Its network's part may arrive later. */
    private Map<String, String> assigned() {
        Map<String, SegmentItem> segments = desired.withPrefix("segment/").items().values().stream()
                .map(Item::getSegment)
                .collect(Collectors.toMap(SegmentItem::getNetwork, each -> each, (first, _) -> first));
        Map<String, String> hosts = new TreeMap<>();
        desired.withPrefixes("instance/", "migration/").items().values().stream()
                .map(Item::getInstance)
                .filter(instance -> instance.hasNetwork() && !instance.hasMachine())
                .map(instance -> instance.getNetwork().getNetwork())
                .distinct()
                .forEach(network -> hosts.put(
                        BridgeNames.name(node, network),
                        HostsFiles.text(segments.getOrDefault(network, SegmentItem.getDefaultInstance()))));
        return hosts;
    }

    /** The chain comes before the engines' own, which would forward the queries to a container that publishes 53. */
    private String rules(Collection<String> bridges) {
        String names = bridges.stream().map("\"%s\""::formatted).collect(Collectors.joining(", "));
        return bridges.isEmpty() ? "" : """
                chain incoming {
                type nat hook prerouting priority -102; policy accept;
                iifname != { %s } accept
                meta nfproto ipv4 meta l4proto { tcp, udp } th dport 53 fib daddr type local redirect to :%d
                }
                """.formatted(names, port);
    }

    /** Returns the bridges for which this agent or an earlier one has started a server. */
    private List<String> started() {
        String[] names = RUN.toFile().list((_, name) -> name.startsWith(prefix()));
        return names == null
                ? List.of()
                : Stream.of(names)
                        .map(name -> name.substring(prefix().length()))
                        .toList();
    }

    private String prefix() {
        return BridgeNames.tunnel(node) + "-names-";
    }

    private DnsmasqProcess server(String bridge) {
        return new DnsmasqProcess(programs, RUN.resolve(prefix() + bridge));
    }

    /** Stops all servers of a node whose containers have stopped, while no agent runs. */
    public static void remove(String node, HostState host) throws IOException {
        NameServers servers = new NameServers(node, 0, new DesiredState(), host, new StatusReporter());
        servers.table.delete();
        for (String bridge : servers.started()) {
            servers.server(bridge).stop();
        }
    }
}
