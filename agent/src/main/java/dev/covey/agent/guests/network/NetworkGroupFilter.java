package dev.covey.agent.guests.network;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.hoststate.NetworkDevice;
import dev.covey.agent.platform.hoststate.NftablesTable;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.model.guests.NetworkNames;
import dev.covey.model.guests.PrivateSubnet;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.SegmentItem;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Keeps the network groups of a private network apart. It filters where a container's frames enter their bridge, which
 * covers the traffic to the same worker and to others alike. Not thread-safe.
 */
public final class NetworkGroupFilter implements StepLoop.Step {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration IDLE = Duration.ofSeconds(30);

    private final String node;
    private final DesiredState desired;
    private final NetworkGuard guard;
    private final NftablesTable table;
    private final StatusReporter report;

    /** Creates a filter for the node with this id. */
    public NetworkGroupFilter(
            String node, DesiredState desired, HostState host, NetworkGuard guard, StatusReporter report) {
        this.node = node;
        this.desired = desired;
        this.guard = guard;
        this.table = table(node, host);
        this.report = report;
    }

    /** Returns the table of a node. */
    public static NftablesTable table(String node, HostState host) {
        return new NftablesTable(host, "bridge %s-groups".formatted(BridgeNames.tunnel(node)));
    }

    @Override
    public Duration step(long now) {
        String rules = guard.segments(desired).stream()
                .filter(segment -> segment.getGroupsCount() + segment.getConfinedCount() > 0)
                .map(this::rules)
                .collect(Collectors.joining());
        List<String> warnings = new ArrayList<>();
        try {
            // The chain runs before a virtual address is translated, which happens at priority 0.
            table.apply(
                    rules.isEmpty()
                            ? ""
                            : "chain incoming {\ntype filter hook prerouting priority -200; policy accept;\n%s}\n"
                                    .formatted(rules));
        } catch (IOException e) {
            warnings.add("The separate networks of projects are not kept apart on this worker: " + e.getMessage());
        }
        report.warnings("network-groups", warnings);
        return rules.isEmpty() ? IDLE : POLL_INTERVAL;
    }

    private String rules(SegmentItem segment) {
        String range = segment.getRange();
        String inside = set(List.of(range, NetworkNames.SERVICE_RANGE));
        StringBuilder rules = new StringBuilder();
        List<String> ports = NetworkDevice.find(BridgeNames.name(node, segment.getNetwork())).stream()
                .flatMap(bridge -> bridge.ports().stream())
                .map(port -> '"' + port.name() + '"')
                .sorted()
                .toList();
        if (!ports.isEmpty()) {
            // Private networks have no IPv6, but link-local addresses would lead around the rules.
            rules.append("iifname %s ether type ip6 drop\n".formatted(set(ports)));
        }
        segment.getSharedList().stream()
                .filter(shared -> shared.getAddressesCount() > 0)
                .forEach(shared -> rules.append("ip saddr %s ip saddr %2$s ip daddr %2$s accept\n"
                        .formatted(range, set(shared.getAddressesList()))));
        if (segment.getConfinedCount() > 0) {
            rules.append("ip saddr %s ip daddr != %s drop\n".formatted(set(segment.getConfinedList()), inside));
        }
        if (segment.getGroupsCount() > 0) {
            rules.append("ip saddr %s ip daddr %s accept\n"
                    .formatted(range, PrivateSubnet.parse(range).gateway()));
            segment.getGroupsList().stream()
                    .filter(group -> group.getAddressesCount() > 0)
                    .forEach(group -> rules.append(
                            "ip saddr %1$s ip daddr %1$s accept\n".formatted(set(group.getAddressesList()))));
            rules.append("ip saddr %s ip daddr %s drop\n".formatted(range, inside));
        }
        return rules.toString();
    }

    private static String set(List<String> elements) {
        return "{ " + String.join(", ", elements) + " }";
    }
}
