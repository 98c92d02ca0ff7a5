package dev.covey.master.membership;

import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.HostLiterals;
import dev.covey.model.NodeLink;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;

/** Checks that no two nodes share an address and agent port. */
final class NodeAddressCheck {

    private NodeAddressCheck() {}

    /**
     * Rejects an address that another node uses with the same agent port.
     *
     * @param self id of the node being checked
     */
    static void mustBeFree(Resources resources, String self, NodeSpec wanted) {
        for (Resource<NodeSpec, NodeStatus> node : resources.list(Type.NODE)) {
            boolean apart =
                    node.id().equals(self)
                            || node.spec().ports().agents() != wanted.ports().agents();
            Optional<NodeLink> shared = apart ? Optional.empty() : shared(wanted, node.spec());
            if (shared.isPresent()) {
                throw CommandPreconditions.conflict(
                        "address_taken",
                        "Expected the address %s to be free, but node '%s' has it."
                                        .formatted(shared.get().address(), node.name())
                                + " Remove that node, or give another address or port base.");
            }
        }
    }

    private static Optional<NodeLink> shared(NodeSpec wanted, NodeSpec there) {
        return wanted.links().stream()
                .filter(link -> there.links().stream().anyMatch(other -> isSame(link, other)))
                .findFirst();
    }

    /** Machines behind one NAT share its address, and unrelated networks share private ones. */
    private static boolean isSame(NodeLink a, NodeLink b) {
        return HostLiterals.same(a.address(), b.address())
                && HostLiterals.same(a.interfaceAddress(), b.interfaceAddress());
    }
}
