package dev.covey.master.vpn.assignments;

import dev.covey.master.platform.dispatch.NodeAssignments;
import dev.covey.master.vpn.inbounds.InboundAssignments;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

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
        return reaches(node.tags());
    }

    /** Returns the key of users who have the routes of both. */
    AccessGroupKey union(AccessGroupKey other) {
        return new AccessGroupKey(
                routes.isEmpty() || other.routes.isEmpty()
                        ? List.of()
                        : Stream.concat(routes.stream(), other.routes.stream()).toList());
    }

    /** Whether these users may use a node whose items have these tags. */
    boolean reaches(Set<String> tags) {
        return routes.isEmpty()
                ? tags.contains(InboundAssignments.ANY_INBOUND)
                : routes.stream().anyMatch(tags::contains);
    }
}
