package dev.covey.agent.platform.usage;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.HostNetworks;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.host.SocketDiag;
import dev.covey.agent.platform.host.SocketOwners;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.HostUsageReport;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.PortItem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the ports that other programs use and the machine's own networks, so that the masters do not allocate them. A
 * socket is classified once, when it is first seen. A socket counts as Covey's if this process holds it, or if its port
 * was assigned to this node at any time since the previous scan. {@link #noteAssigned} is thread-safe.
 */
public final class HostUsageMonitor implements StepLoop.Step {

    private static final Logger LOG = LoggerFactory.getLogger(HostUsageMonitor.class);
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    /** From here on, Linux hands out ports at random by default. Listeners on them come and go. */
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    private final DesiredState desired;
    private final StatusReporter report;
    private final Predicate<String> isOwnDevice;

    /** The ports that have been assigned at some time since the last step. */
    private final Set<Integer> assigned = ConcurrentHashMap.newKeySet();

    private volatile Set<Integer> assignedNow = Set.of();

    /** The name of the program that holds each socket, by inode; empty for Covey's own. */
    private final Map<Long, Optional<String>> programs = new HashMap<>();

    /** The id of the instance that publishes each port now. */
    private volatile Map<Integer, String> publishers = Map.of();

    /** The id of the instance for which a socket was opened, by inode. */
    private final Map<Long, String> instances = new HashMap<>();

    private Map<Integer, String> unreleased = Map.of();
    private String routingTable = "";
    private Map<Long, InetSocketAddress> sockets = Map.of();
    private boolean reported;

    /** Creates a monitor that leaves out the interfaces of Covey's private networks, which match by name. */
    public HostUsageMonitor(DesiredState desired, StatusReporter report, Predicate<String> isOwnDevice) {
        this.desired = desired;
        this.report = report;
        this.isOwnDevice = isOwnDevice;
    }

    /** Remembers the ports that are assigned now. Call it after each change of the desired state. */
    public synchronized void noteAssigned() {
        assignedNow =
                desired.withPrefixes("inbound/", "load-balancer/", "instance/", "migration/").items().values().stream()
                        .flatMap(HostUsageMonitor::ports)
                        .collect(Collectors.toSet());
        assigned.addAll(assignedNow);
        Map<Integer, String> found = new HashMap<>();
        desired.withPrefix("instance/").items().values().stream()
                .map(Item::getInstance)
                .forEach(instance -> tcpPorts(instance).forEach(port -> found.put(port, instance.getId())));
        publishers = found;
    }

    private static Stream<Integer> ports(Item item) {
        BalancerItem balancer = item.getBalancer();
        return Stream.concat(
                Stream.of(
                        item.getInbound().getPort(),
                        balancer.getPort(),
                        balancer.getTlsPort(),
                        balancer.getSite().getHttpPort(),
                        balancer.getSite().getTlsPort()),
                tcpPorts(item.getInstance()));
    }

    private static Stream<Integer> tcpPorts(InstanceItem instance) {
        return instance.getPortsList().stream().filter(port -> !port.getUdp()).map(PortItem::getOutside);
    }

    @Override
    public Duration step(long now) {
        Map<Long, InetSocketAddress> found = listeners();
        String table = HostNetworks.routingTable();
        if (!reported
                || !found.equals(sockets)
                || !table.equals(routingTable)
                || !unreleased.equals(findUnreleased())) {
            noteAssigned();
            sockets = found;
            routingTable = table;
            reported = true;
            classifyNewSockets();
            unreleased = findUnreleased();
            report.usage(usage());
        }
        assigned.retainAll(assignedNow);
        return INTERVAL;
    }

    /**
     * Nothing of Covey's is reached at a loopback or link-local address, so a listener there causes no conflict. One on
     * the bridge of a private network is Covey's own name server.
     */
    private Map<Long, InetSocketAddress> listeners() {
        try {
            Map<Long, InetSocketAddress> all = new SocketDiag().listeners();
            all.values()
                    .removeIf(at -> at.getPort() >= FIRST_EPHEMERAL_PORT
                            || at.getAddress().isLoopbackAddress()
                            || at.getAddress().isLinkLocalAddress());
            for (NetworkInterface device : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                if (isOwnDevice.test(device.getName())) {
                    all.values().removeIf(at -> device.inetAddresses().anyMatch(at.getAddress()::equals));
                }
            }
            return all;
        } catch (IOException e) {
            LOG.debug("cannot list the listening sockets", e);
            return Map.of();
        }
    }

    private void classifyNewSockets() {
        programs.keySet().retainAll(sockets.keySet());
        instances.keySet().retainAll(sockets.keySet());
        Set<Long> unknown = new HashSet<>();
        sockets.forEach((inode, at) -> {
            if (assigned.contains(at.getPort())) {
                programs.putIfAbsent(inode, Optional.empty());
                instances.computeIfAbsent(inode, _ -> publishers.get(at.getPort()));
            } else if (!programs.containsKey(inode)) {
                unknown.add(inode);
            }
        });
        Map<Long, Long> owners = SocketOwners.find(unknown);
        for (long inode : unknown) {
            long pid = owners.getOrDefault(inode, 0L);
            String name = KernelFiles.read(Path.of("/proc/" + pid + "/comm")).strip();
            programs.put(
                    inode,
                    Optional.of(name).filter(_ -> pid != ProcessHandle.current().pid()));
        }
    }

    /** A running container keeps its old ports until it restarts. */
    private Map<Integer, String> findUnreleased() {
        Map<Integer, String> found = new HashMap<>();
        sockets.forEach((inode, at) -> Optional.ofNullable(instances.get(inode))
                .filter(_ -> !assignedNow.contains(at.getPort()))
                .ifPresent(instance -> found.put(at.getPort(), instance)));
        return found;
    }

    private HostUsageReport usage() {
        HostNetworks networks = HostNetworks.read(isOwnDevice);
        HostUsageReport.Builder usage = HostUsageReport.newBuilder().putAllUnreleased(unreleased);
        sockets.forEach((inode, at) -> programs.getOrDefault(inode, Optional.empty())
                .ifPresent(program -> usage.putListeners(at.getPort(), program)));
        // A single address of an interface may be a floating one.
        Stream.concat(
                        networks.subnets().stream().filter(subnet -> !subnet.isSingleAddress()),
                        networks.routes().stream())
                .map(range -> range.network().toString())
                .distinct()
                .forEach(usage::addNetworks);
        networks.servers().forEach(server -> usage.addAddresses(server.toString()));
        return usage.build();
    }
}
