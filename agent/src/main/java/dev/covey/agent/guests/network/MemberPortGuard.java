package dev.covey.agent.guests.network;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.hoststate.NftablesTable;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.model.net.CidrBlock;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.MemberPortGroup;
import dev.covey.wire.v1.MemberPortsItem;
import dev.covey.wire.v1.PortItem;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets only load balancers connect to the ports of elastic clusters' members, whether or not the firewall is on. It
 * filters the first packet of a connection, so a change of the rules never breaks an open connection. Not thread-safe;
 * a step may wait for DNS.
 */
public final class MemberPortGuard implements StepLoop.Step {

    private static final Logger LOG = LoggerFactory.getLogger(MemberPortGuard.class);

    private static final String PREFIX = "member-ports/";

    /** A deleted member's container runs for some more seconds. */
    private static final Duration LINGER = Duration.ofMinutes(1);

    private static final Duration RESOLVE_INTERVAL = Duration.ofSeconds(10);
    private static final Duration IDLE = Duration.ofSeconds(30);

    private final DesiredState desired;
    private final NftablesTable table;
    private final StatusReporter report;
    private final BooleanSupplier engineProxiesPorts;

    /** The guarded ports of this worker, and when each was last assigned. */
    private final Map<Integer, Long> guarded = new TreeMap<>();

    private final Map<String, List<InetAddress>> resolved = new HashMap<>();
    private MemberPortsItem latest = MemberPortsItem.getDefaultInstance();

    /**
     * Creates a guard for the node with this id.
     *
     * @param engineProxiesPorts whether the container engine may serve a connection that the kernel does not forward
     */
    public MemberPortGuard(
            String node,
            DesiredState desired,
            HostState host,
            StatusReporter report,
            BooleanSupplier engineProxiesPorts) {
        this.engineProxiesPorts = engineProxiesPorts;
        this.desired = desired;
        this.table = table(node, host);
        this.report = report;
    }

    /** Returns the ports of this worker that only load balancers may connect to. */
    public static Set<Integer> localPorts(DesiredState desired) {
        return desired.withPrefix(PREFIX).items().values().stream()
                .flatMap(item -> item.getMemberPorts().getLocalList().stream())
                .flatMap(group -> group.getPortsList().stream())
                .collect(Collectors.toSet());
    }

    /** Returns the table of a node. */
    public static NftablesTable table(String node, HostState host) {
        return new NftablesTable(host, BridgeNames.table(node, "members"));
    }

    @Override
    public Duration step(long now) {
        latest = desired.withPrefix(PREFIX).items().values().stream()
                .map(Item::getMemberPorts)
                .findFirst()
                .orElse(latest.toBuilder().clearLocal().clearPorts().build());
        guarded.values().removeIf(since -> now - since > LINGER.toNanos());
        // Another instance may have got a deleted member's port.
        latest.getPublishedList().forEach(guarded::remove);
        latest.getLocalList().forEach(group -> group.getPortsList().forEach(port -> guarded.put(port, now)));
        boolean unused = guarded.isEmpty() && latest.getPortsCount() == 0;
        List<String> warnings = new ArrayList<>();
        try {
            table.apply(unused ? "" : rules() + refusals());
        } catch (IOException e) {
            warnings.add("The ports of elastic clusters' instances are open to everybody: " + e.getMessage());
        }
        report.warnings("member-ports", warnings);
        return unused ? IDLE : RESOLVE_INTERVAL;
    }

    /**
     * The chain runs before destination NAT. A load balancer on this worker does not pass it. This worker's guests do,
     * and are stopped here, because NAT would give them the worker's address.
     */
    private String rules() {
        resolved.keySet()
                .removeIf(host -> !latest.getBalancersList().contains(host)
                        && !latest.getWorkersList().contains(host));
        StringBuilder rules = new StringBuilder("""
                chain incoming {
                type filter hook prerouting priority -150; policy accept;
                iif lo accept
                meta l4proto tcp tcp flags & (syn | ack) == syn jump connecting
                }
                chain connecting {
                """);
        rules.append(byFamily(latest.getBalancersList(), "saddr", "accept"));
        for (MemberPortGroup group : latest.getLocalList()) {
            group.getTrustedProxiesList().stream()
                    .flatMap(range -> CidrBlock.tryParse(range).stream())
                    .forEach(range -> rules.append("%s saddr %s tcp dport %s accept\n"
                            .formatted(family(range.address()), range, set(group.getPortsList()))));
        }
        if (!guarded.isEmpty()) {
            rules.append("tcp dport %s fib daddr type local counter drop\n".formatted(set(guarded.keySet())));
        }
        if (latest.getPortsCount() > 0) {
            String drop = "tcp dport %s fib daddr type != local counter drop".formatted(set(latest.getPortsList()));
            rules.append(byFamily(latest.getWorkersList(), "daddr", drop));
        }
        return rules.append("}\n").toString();
    }

    /**
     * While a container starts, Podman listens on its port but answers nobody. A health check that only connects would
     * pass, and requests would hang there until their response timeout. These connections are refused instead, so the
     * load balancer tries again. A forwarded connection does not pass this chain.
     */
    private String refusals() {
        Set<Integer> ports = desired.withPrefix("instance/").items().values().stream()
                .map(Item::getInstance)
                .filter(instance -> instance.getVersion() > 0)
                .flatMap(instance -> instance.getPortsList().stream())
                .filter(port -> !port.getUdp())
                .map(PortItem::getOutside)
                .collect(Collectors.toCollection(TreeSet::new));
        if (!engineProxiesPorts.getAsBoolean()) {
            latest.getLocalList().forEach(group -> ports.addAll(group.getPortsList()));
        }
        return ports.isEmpty() ? "" : """
                chain unforwarded {
                type filter hook input priority -150; policy accept;
                ip daddr != 127.0.0.0/8 tcp dport %s tcp flags & (syn | ack) == syn reject with tcp reset
                }
                """.formatted(set(ports));
    }

    /** Returns a rule for each address family that the hosts have. */
    private String byFamily(List<String> hosts, String field, String rest) {
        Map<String, Set<String>> families = new TreeMap<>();
        hosts.stream()
                .flatMap(host -> addresses(host).stream())
                .filter(address -> !address.isLinkLocalAddress() && !address.isLoopbackAddress())
                .forEach(address -> families.computeIfAbsent(family(address), _ -> new TreeSet<>())
                        .add(address.getHostAddress().replaceFirst("%.*", "")));
        return families.entrySet().stream()
                .map(each -> "%s %s %s %s\n".formatted(each.getKey(), field, set(each.getValue()), rest))
                .collect(Collectors.joining());
    }

    private List<InetAddress> addresses(String host) {
        try {
            resolved.put(host, List.of(InetAddress.getAllByName(host)));
        } catch (UnknownHostException e) {
            LOG.debug("keeping the last addresses of {}", host, e);
        }
        return resolved.getOrDefault(host, List.of());
    }

    private static String family(InetAddress address) {
        return address instanceof Inet4Address ? "ip" : "ip6";
    }

    private static String set(Collection<?> elements) {
        return elements.stream().map(String::valueOf).collect(Collectors.joining(", ", "{ ", " }"));
    }
}
