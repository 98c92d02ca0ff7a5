package dev.covey.master.vpn.users;

import dev.covey.master.platform.dispatch.NodeAssignments;
import dev.covey.master.vpn.InboundAssignments;
import java.util.List;

/**
 * The allowed routes by which users are grouped for assignment to workers.
 *
 * @param routes ids, ascending; empty for every inbound
 */
record AccessGroupKey(List<String> routes) {
    AccessGroupKey {
        routes = routes.stream().sorted().distinct().toList();
    }

    /** Whether these users may use a node at all. */
    boolean reaches(NodeAssignments node) {
        return routes.isEmpty()
                ? node.tags().contains(InboundAssignments.ANY_INBOUND)
                : routes.stream().anyMatch(node.tags()::contains);
    }
}
