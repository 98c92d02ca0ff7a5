package dev.covey.agent.vpn.egress;

import dev.covey.model.FieldChecks;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.vpn.IdleTimeouts;
import dev.covey.model.vpn.TrafficBlocklist;
import dev.covey.wire.v1.EgressItem;
import dev.covey.wire.v1.InboundItem;
import dev.covey.wire.v1.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Where and how the traffic of one inbound leaves this worker, beyond the rule that the internet is open.
 *
 * @param allowed private networks that the operator has opened
 * @param nodes the cluster's own addresses, which are open only on their public ports
 * @param idleTimeoutSeconds one of the {@link IdleTimeouts}
 * @param logRetention how long the connection log keeps destinations; zero for no log
 * @param chain empty if the inbound has no hops
 * @param peers the workers that use the inbound as their exit
 */
public record EgressPolicy(
        List<CidrBlock> allowed,
        List<NodeAddress> nodes,
        TrafficBlocklist blocked,
        int idleTimeoutSeconds,
        Duration logRetention,
        Optional<ChainPosition> chain,
        ExitPeers peers) {

    /** Creates a policy with defaults for the rest. */
    public EgressPolicy(List<CidrBlock> allowed, List<NodeAddress> nodes) {
        this(
                allowed,
                nodes,
                TrafficBlocklist.DEFAULT,
                IdleTimeouts.DEFAULT,
                Duration.ZERO,
                Optional.empty(),
                ExitPeers.of(List.of()));
    }

    /** Copies the lists and checks the numbers. */
    public EgressPolicy {
        allowed = List.copyOf(allowed);
        nodes = List.copyOf(nodes);
        nodes.forEach(node -> node.getPublicPortsList().forEach(port -> FieldChecks.port("port", port)));
        IdleTimeouts.check(idleTimeoutSeconds);
    }

    /** Reads the policy that a master sent; refuses a malformed one with a problem. */
    public static EgressPolicy of(InboundItem inbound) {
        EgressItem item = inbound.getEgress();
        return new EgressPolicy(
                item.getAllowedNetworksList().stream().map(CidrBlock::parse).toList(),
                item.getNodesList(),
                new TrafficBlocklist(
                        !item.getAllowSmtp(),
                        inbound.getBlockTorrents(),
                        item.getBlockedPortsList(),
                        item.getBlockedDomainsList()),
                item.getIdleTimeoutSeconds() == 0 ? IdleTimeouts.DEFAULT : item.getIdleTimeoutSeconds(),
                Duration.ofSeconds(item.getConnectionLogSeconds()),
                item.hasChain() ? Optional.of(ChainPosition.of(item.getChain())) : Optional.empty(),
                ExitPeers.of(item.getPeerCredentialsList()));
    }

    /** Returns whether users may log in. They may not at a later hop, or at an entry that has lost one. */
    public boolean admitsUsers() {
        return chain.map(place -> place.isEntry() && place.next().isPresent()).orElse(true);
    }

    /** Returns whether the traffic reaches the internet from this worker. */
    public boolean isExit() {
        return chain.map(place -> !place.isEntry() && place.next().isEmpty()).orElse(true);
    }

    /** Returns the UUID with which the previous hop logs in, if there is one. */
    public Optional<String> hopCredential() {
        return chain.filter(place -> !place.isEntry()).map(ChainPosition::credential);
    }

    /** Returns whether the core must read the first bytes of each connection. In a chain, only the entry does. */
    public boolean needsSniffing() {
        return hopCredential().isEmpty()
                && (blocked.torrents() || !blocked.domains().isEmpty());
    }

    /** Returns whether the kernel has rules for this inbound alone. */
    boolean needsOwnClass() {
        return isExit()
                && (!allowed.isEmpty() || blocked.torrents() || !blocked.ports().isEmpty());
    }
}
