package dev.covey.master.cluster.firewall.rules;

import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.FirewallRule;
import java.util.List;
import java.util.Optional;

/**
 * Tells the firewall what a product runs, so that the rules can filter it and the automatic rules keep it reachable. By
 * default, each method reports that the product runs nothing of that sort. Pure and thread-safe.
 */
public interface FirewallSource {
    /**
     * A port of a node that is forwarded to a port of a workload.
     *
     * @param protocol {@link IpProtocols#TCP} or {@link IpProtocols#UDP}
     * @param balanced whether it exists for the load balancers of the workload's group
     */
    record ForwardedPort(int protocol, int outside, int inside, boolean balanced) {}

    /**
     * A workload with its own network stack, such as a container.
     *
     * @param group the id of the resource whose rules also apply to it; empty for none
     * @param node empty while it is not placed
     * @param address its address in a private network; empty for none
     * @param bridged whether it has network interfaces that no rule can filter
     */
    record FilteredWorkload(
            String id,
            String name,
            String group,
            String node,
            String address,
            List<ForwardedPort> ports,
            boolean bridged) {}

    /**
     * A resource that the configuration can name as {@code instance:} or {@code cluster:}.
     *
     * @param group whether its rules also apply to its load balancers' ports
     * @param onWorkers false if it runs elsewhere, so that no rule applies to it
     * @param hasNetwork whether it has addresses in a private network
     */
    record RuleTarget(boolean group, boolean onWorkers, boolean hasNetwork) {}

    /**
     * A load balancer on a node.
     *
     * @param target the id of the group or the single workload that it forwards traffic to
     * @param targetPort the port inside the workloads
     * @param ports the ports on which it listens
     * @param memberPorts the ports of other nodes to which it connects
     * @param sharesPorts whether other sites may listen on the same ports
     * @param floating whether it takes part in the election for a floating address
     */
    record FilteredBalancer(
            String node,
            String target,
            int targetPort,
            List<Integer> ports,
            List<Integer> memberPorts,
            boolean sharesPorts,
            boolean floating,
            List<Integer> directPorts) {}

    /** A TCP port of a node to which every other node must be able to connect. */
    record PeerPort(String node, int port) {}

    /** Returns its workloads on all nodes. */
    default List<FilteredWorkload> workloads(Resources resources) {
        return List.of();
    }

    /** Describes a specification if it is one of its own that the configuration can name. */
    default Optional<RuleTarget> target(ResourceSpec spec) {
        return Optional.empty();
    }

    /** Returns its load balancers on all nodes. */
    default List<FilteredBalancer> balancers(Resources resources) {
        return List.of();
    }

    /** Returns the ports that stay open between nodes, whatever the administrator's rules say. */
    default List<PeerPort> peerPorts(Resources resources) {
        return List.of();
    }

    /**
     * Returns the rules that open its services on a node. They come after the administrator's rules.
     *
     * @param dropsByDefault whether the node's policy refuses what no rule accepts
     */
    default List<FirewallRule.Builder> services(
            Resources resources, Resource<NodeSpec, NodeStatus> node, boolean dropsByDefault) {
        return List.of();
    }

    /** Returns warnings for a node whose rules restrict outgoing connections. */
    default List<String> outputWarnings(Resources resources, Resource<NodeSpec, NodeStatus> node) {
        return List.of();
    }
}
