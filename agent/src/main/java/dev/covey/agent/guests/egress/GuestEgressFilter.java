package dev.covey.agent.guests.egress;

import dev.covey.agent.guests.forwarding.GuestForwarding;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.guests.network.MemberPortGuard;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.egress.NodeResolver;
import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.hoststate.NetworkDevice;
import dev.covey.agent.platform.hoststate.NftablesTable;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.model.net.CidrBlock;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.EgressItem;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.NodeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Maintains the nftables table that limits where this worker's guests may connect, and forwards the traffic that the
 * table allows. The rules stay in place while the agent is down, and until the last guest's interface is gone. Methods
 * block and are thread-safe.
 */
public final class GuestEgressFilter implements StepLoop.Step {
    private static final String PREFIX = "guest-egress/";
    private static final Duration RESOLVE_INTERVAL = Duration.ofSeconds(10);
    private static final Duration IDLE = Duration.ofSeconds(30);

    /** With systemd-resolved, the first file names only a stub on loopback. */
    private static final List<Path> RESOLVER_FILES =
            List.of(Path.of("/etc/resolv.conf"), Path.of("/run/systemd/resolve/resolv.conf"));

    private final String node;
    private final DesiredState desired;
    private final NftablesTable table;
    private final HostState host;
    private final GuestForwarding forwarding;
    private final StatusReporter report;

    private final NodeResolver resolver = new NodeResolver();

    /** Empty while there is no guest, or none has been assigned since the agent started. */
    private String rules = "";

    /** Empty while it is unknown what an earlier agent has left. */
    private Optional<Boolean> mayForward = Optional.empty();

    /** Creates the filter of the node with this id; installs nothing yet. */
    public GuestEgressFilter(String node, DesiredState desired, HostState host, StatusReporter report) {
        this.node = node;
        this.desired = desired;
        this.host = host;
        this.table = table(node, host);
        this.forwarding = new GuestForwarding(node, host);
        this.report = report;
    }

    private static NftablesTable table(String node, HostState host) {
        return new NftablesTable(host, BridgeNames.table(node, "egress"));
    }

    /** Removes the rules of a node whose guests have stopped, while no agent runs. */
    public static void remove(String node, HostState host) {
        new GuestForwarding(node, host).disable();
        table(node, host).delete();
    }

    @Override
    public Duration step(long now) {
        resolver.resolve(assigned().getNodesList());
        List<String> warnings = new ArrayList<>();
        try {
            enforce();
        } catch (IOException e) {
            warnings.add(
                    "Instances can reach this worker and its private networks. Run Covey as root with nftables installed: "
                            + e.getMessage());
        }
        report.warnings("guest-egress", warnings);
        synchronized (this) {
            return rules.isEmpty() ? IDLE : RESOLVE_INTERVAL;
        }
    }

    /** Installs and verifies the tables before a guest starts. An agent without root cannot, and only warns. */
    public void beforeStart() throws InstanceException {
        try {
            enforce();
            host.requireFilters();
        } catch (IOException e) {
            if (HostPrograms.isRoot()) {
                throw new InstanceException("Cannot filter its traffic on this worker: " + e.getMessage(), e);
            }
        }
    }

    private EgressItem assigned() {
        return desired.withPrefix(PREFIX).items().values().stream()
                .map(Item::getGuestEgress)
                .findFirst()
                .orElse(EgressItem.getDefaultInstance());
    }

    private synchronized void enforce() throws IOException {
        Collection<Item> instances = desired.withPrefixes(InstanceReconciler.PREFIX, InstanceReconciler.HELD_PREFIX)
                .items()
                .values();
        if (!instances.isEmpty()) {
            EgressItem egress = assigned();
            rules = new GuestEgressRuleset(
                            node,
                            egress.getAllowedNetworksList().stream()
                                    .flatMap(range -> CidrBlock.tryParse(range).stream())
                                    .toList(),
                            resolver.ports(egress.getNodesList(), NodeAddress::getBalancerPortsList),
                            nameServers(),
                            instances.stream()
                                    .map(Item::getInstance)
                                    .filter(each -> each.getNode() && each.hasNetwork())
                                    .map(InstanceItem::getNetwork)
                                    .toList())
                    .text();
        } else if (!hasGuestInterface()) {
            rules = "";
        } else if (rules.isEmpty()) {
            return; // an earlier agent's table guards guests that the masters do not know
        }
        // Nothing is forwarded for guests unless it is filtered.
        if (rules.isEmpty()) {
            if (mayForward.orElseGet(table::exists)) {
                forwarding.disable();
            }
            mayForward = Optional.of(false);
            table.apply(rules);
        } else {
            table.apply(rules);
            mayForward = Optional.of(true);
            forwarding.enable(MemberPortGuard.localPorts(desired));
        }
    }

    private static boolean hasGuestInterface() {
        return !NetworkDevice.startingWith(BridgeNames.PREFIX).isEmpty();
    }

    private static List<CidrBlock> nameServers() {
        return RESOLVER_FILES.stream()
                .flatMap(file -> KernelFiles.read(file).lines())
                .map(line -> line.strip().split("\\s+", 3))
                .filter(words -> words.length > 1 && words[0].equals("nameserver"))
                .flatMap(words -> CidrBlock.tryParse(words[1]).stream())
                .toList();
    }
}
