package dev.covey.master.openstack;

import dev.covey.master.openstack.Heat.Part;
import dev.covey.master.openstack.Heat.Stack;
import dev.covey.master.rows.ObservedStack;
import java.util.List;
import java.util.Optional;

/**
 * Detects networking resources of a stack that were deleted outside Heat. Heat does not see that by
 * itself; a server that was deleted, or has lost its place there, no longer answers, and is
 * replaced.
 */
record Losses(Cloud cloud, Stack stack) {

    /** Returns whether drift is likely enough to check each resource. */
    static boolean areLikely(ObservedStack seen) {
        return seen.address().isEmpty()
                || seen.servers().values().stream().anyMatch(server -> server.address().isEmpty());
    }

    /** Returns the names of the missing resources. */
    List<String> parts() {
        return new Heat(cloud)
                .parts(stack).stream()
                        .filter(part -> part.exists() && isLost(part))
                        .map(Part::name)
                        .toList();
    }

    private boolean isLost(Part part) {
        return switch (part.name()) {
            case Frontage.BALANCER -> lacks(Component.OCTAVIA, "/lbaas/loadbalancers/", part);
            case Frontage.LISTENER -> lacks(Component.OCTAVIA, "/lbaas/listeners/", part);
            case Frontage.POOL -> lacks(Component.OCTAVIA, "/lbaas/pools/", part);
            case Frontage.PUBLIC_ADDRESS -> lacks(Component.NEUTRON, "/floatingips/", part);
            default -> false;
        };
    }

    private boolean lacks(Component service, String path, Part part) {
        return cloud.ask(service, "GET", path + Cloud.encoded(part.id()), Optional.empty())
                .isMissing();
    }
}
