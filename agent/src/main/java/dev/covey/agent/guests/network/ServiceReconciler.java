package dev.covey.agent.guests.network;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.hoststate.KernelSettings;
import dev.covey.agent.platform.hoststate.NetworkDevice;
import dev.covey.agent.platform.hoststate.NftablesTable;
import dev.covey.agent.platform.hoststate.ResourceKeeper;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.model.guests.NetworkNames;
import dev.covey.model.net.CidrBlock;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.AddressGroupItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.SegmentItem;
import dev.covey.wire.v1.ServiceItem;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Forwards the connections of this worker's instances from the virtual addresses of elastic clusters to their members.
 * The kernel tracks each connection, so a change of members affects only new connections. Thread-safe.
 */
public final class ServiceReconciler implements StepLoop.Step {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration IDLE = Duration.ofSeconds(30);

    private final String node;
    private final DesiredState desired;
    private final NetworkGuard guard;
    private final NftablesTable table;
    private final ResourceKeeper hairpins;
    private final StatusReporter report;

    /** Creates a reconciler for the node with this id. */
    public ServiceReconciler(
            String node, DesiredState desired, HostState host, NetworkGuard guard, StatusReporter report) {
        this.guard = guard;
        this.node = node;
        this.desired = desired;
        this.table = table(node, host);
        this.hairpins = host.keeper();
        this.report = report;
    }

    /** Returns the table of a node. */
    public static NftablesTable table(String node, HostState host) {
        return new NftablesTable(host, BridgeNames.table(node, "services"));
    }

    @Override
    public synchronized Duration step(long now) {
        List<SegmentItem> segments = guard.segments(desired).stream()
                .filter(segment -> segment.getServicesCount() > 0)
                .toList();
        List<String> warnings = new ArrayList<>();
        try {
            table.apply(segments.isEmpty() ? "" : rules(segments));
            if (segments.isEmpty()) {
                hairpins.release();
            } else {
                hairpins.apply(hairpins(segments));
            }
        } catch (IOException e) {
            warnings.add("Instances on this worker cannot reach elastic clusters by name: " + e.getMessage());
        }
        report.warnings("services", warnings);
        return segments.isEmpty() ? IDLE : POLL_INTERVAL;
    }

    private String bridge(SegmentItem segment) {
        return BridgeNames.name(node, segment.getNetwork());
    }

    /**
     * A member on the client's own bridge would answer it directly and from the wrong address, so such connections come
     * from the gateway. What no rule has forwarded is refused at once.
     */
    private String rules(List<SegmentItem> segments) {
        StringBuilder forwarded = new StringBuilder();
        directPorts().forEach(forwarded::append);
        StringBuilder masqueraded = new StringBuilder();
        for (SegmentItem segment : segments) {
            ownNames(segment).forEach(forwarded::append);
            segment.getServicesList().stream()
                    .filter(service -> service.getMembersCount() > 0)
                    .forEach(service -> forwarded.append(forwarding(segment, service)));
            masqueraded.append("oifname \"%s\" ct original ip daddr %s masquerade\n"
                    .formatted(bridge(segment), NetworkNames.SERVICE_RANGE));
        }
        return """
        chain incoming {
        type nat hook prerouting priority -102; policy accept;
        %1$s}
        chain outgoing {
        type nat hook postrouting priority 98; policy accept;
        %2$s}
        chain forward {
        type filter hook forward priority -11; policy accept;
        iifname "cvy-*" ip daddr %3$s meta l4proto tcp reject with tcp reset
        iifname "cvy-*" ip daddr %3$s reject
        }
        """.formatted(forwarded, masqueraded, NetworkNames.SERVICE_RANGE);
    }

    /**
     * A member reaches itself by its service's name, so a health check can use that name before the member is healthy.
     */
    private Stream<String> ownNames(SegmentItem segment) {
        return desired.withPrefix("instance/").items().values().stream()
                .map(Item::getInstance)
                .filter(member -> !member.getService().isEmpty()
                        && member.getNetwork().getNetwork().equals(segment.getNetwork()))
                .flatMap(member -> segment.getServicesList().stream()
                        .filter(service -> service.getId().equals(member.getService()))
                        .map(service -> "iifname \"cvy-*\" ip saddr %1$s ip daddr %2$s dnat ip to %1$s\n"
                                .formatted(member.getNetwork().getAddress(), service.getAddress())))
                .sorted();
    }

    /** The choice is random, because every worker's counter would start at the same member after each change. */
    private static String forwarding(SegmentItem segment, ServiceItem service) {
        String members = IntStream.range(0, service.getMembersCount())
                .mapToObj(index -> index + " : " + service.getMembers(index))
                .collect(Collectors.joining(", "));
        return "iifname \"cvy-*\" ip saddr %s%s ip daddr %s dnat ip to numgen random mod %d map { %s }\n"
                .formatted(
                        segment.getRange(),
                        clients(segment, service),
                        service.getAddress(),
                        service.getMembersCount(),
                        members);
    }

    /** A service of another network is forwarded only for the instances that share a network with it. */
    private static String clients(SegmentItem segment, ServiceItem service) {
        if (CidrBlock.parse(segment.getRange()).contains(InetAddress.ofLiteral(service.getMembers(0)))) {
            return "";
        }
        return segment.getSharedList().stream()
                .map(AddressGroupItem::getAddressesList)
                .filter(shared -> shared.contains(service.getAddress()))
                .flatMap(List::stream)
                .distinct()
                .collect(Collectors.joining(", ", " ip saddr { ", " }"));
    }

    /**
     * Sends the clients of a service with one instance past its load balancer, so that the instance sees their
     * addresses. Once the instance has another assignment, as before a stop, the load balancer gets them and holds
     * them.
     */
    private Stream<String> directPorts() {
        return desired.withPrefix("load-balancer/").items().values().stream()
                .map(Item::getBalancer)
                .filter(balancer -> balancer.hasDirect() && !balancer.getClosing())
                .flatMap(balancer -> desired
                        .get("instance/" + balancer.getDirect().getInstance())
                        .map(Item::getInstance)
                        .filter(member ->
                                member.getGeneration() == balancer.getDirect().getGeneration()
                                        && member.getRunning()
                                        && member.hasNetwork()
                                        && member.getPortsCount() > 0)
                        .map(member -> "iifname != \"cvy-*\" fib daddr type local tcp dport %d dnat ip to %s:%d\n"
                                .formatted(
                                        balancer.getPort(),
                                        member.getNetwork().getAddress(),
                                        member.getPorts(0).getInside()))
                        .stream())
                .sorted();
    }

    /** Lets a member reach itself by its cluster's name: a bridge does not otherwise send a frame back to its port. */
    private KernelSettings hairpins(List<SegmentItem> segments) {
        return new KernelSettings(segments.stream()
                .flatMap(segment -> NetworkDevice.find(bridge(segment)).stream())
                .flatMap(bridge -> bridge.ports().stream())
                .map(port -> new KernelSettings.Setting(port.file("brport/hairpin_mode"), "1", Optional.of(port)))
                .toList());
    }
}
