package dev.covey.master.cluster.membership;

import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;

/** Refuses addresses at which a node could not be reached. */
public final class NodeAddressCheck {

    private NodeAddressCheck() {}

    /**
     * Rejects an address that another node uses with the same agent port.
     *
     * @param self id of the node being checked
     */
    public static void mustBeFree(Resources resources, String self, NodeSpec wanted) {
        for (Resource<NodeSpec, NodeStatus> node : resources.list(CoreKinds.NODE)) {
            boolean apart = node.id().equals(self)
                    || node.spec().ports().agents() != wanted.ports().agents();
            Optional<NodeLink> shared = apart ? Optional.empty() : shared(wanted, node.spec());
            if (shared.isPresent()) {
                throw CommandPreconditions.conflict(
                        "address_taken",
                        "The address %s is in use by node '%s'."
                                        .formatted(shared.get().address(), node.name())
                                + " Remove that node, or give another address or port base.");
            }
        }
    }

    /** Rejects a move to loopback in a cluster that has other machines. */
    static void mustNotMoveToLoopback(Resources resources, Resource<NodeSpec, NodeStatus> node, NodeSpec wanted) {
        boolean remote = resources.list(CoreKinds.NODE).stream()
                .anyMatch(other -> !other.id().equals(node.id())
                        && !HostLiterals.isLoopback(other.spec().address()));
        if (remote
                && HostLiterals.isLoopback(wanted.address())
                && !HostLiterals.isLoopback(node.spec().address())) {
            throw CommandPreconditions.conflict(
                    "address_loopback",
                    "The other nodes cannot reach '%s' at %s, which is loopback. Give an address of its network."
                            .formatted(node.name(), wanted.address()));
        }
    }

    /** Rejects a master that some node cannot connect to, because one has only IPv4 and the other IPv6. */
    public static void mustServeAllNodes(Resources resources, String name, NodeSpec master) {
        List<String> offered =
                master.links().stream().flatMap(link -> link.hosts().stream()).toList();
        if (offered.stream().anyMatch(host -> HostLiterals.parse(host).isEmpty())) {
            return; // a host name may have addresses of both families
        }
        for (Resource<NodeSpec, NodeStatus> node : resources.list(CoreKinds.NODE)) {
            List<String> own = ObservedAddresses.of(resources.view(), node.id());
            if (!own.isEmpty() && own.stream().noneMatch(host -> hasFamily(offered, host))) {
                throw CommandPreconditions.conflict(
                        "address_family",
                        "Node '%s' could not reach '%s' as its master: one has only IPv4, the other only IPv6. Give one of them both, or choose another master."
                                .formatted(node.name(), name));
            }
        }
    }

    private static boolean hasFamily(List<String> hosts, String like) {
        return hosts.stream().anyMatch(host -> HostLiterals.isIpv6(host) == HostLiterals.isIpv6(like));
    }

    private static Optional<NodeLink> shared(NodeSpec wanted, NodeSpec there) {
        return wanted.links().stream()
                .filter(link -> there.links().stream()
                        .anyMatch(other -> isSame(link, other) || (wanted.mayVote() && isHeld(link, other))))
                .findFirst();
    }

    /** Other nodes connect to a voter, and an address on another node's interface would reach that node instead. */
    private static boolean isHeld(NodeLink link, NodeLink other) {
        return HostLiterals.same(link.address(), other.interfaceAddress())
                && other.local().isEmpty();
    }

    /** Machines behind one NAT share its address, and unrelated networks share private ones. */
    private static boolean isSame(NodeLink a, NodeLink b) {
        return HostLiterals.same(a.address(), b.address())
                && HostLiterals.same(a.interfaceAddress(), b.interfaceAddress());
    }
}
