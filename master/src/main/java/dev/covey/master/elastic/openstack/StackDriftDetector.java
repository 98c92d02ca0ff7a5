package dev.covey.master.elastic.openstack;

import dev.covey.master.elastic.openstack.HeatClient.Stack;
import dev.covey.master.elastic.openstack.HeatClient.StackResource;
import dev.covey.master.guests.groups.ObservedStack;
import java.util.List;
import java.util.Optional;

/**
 * Detects networking resources of a stack that were deleted outside Heat. Heat does not notice such deletions by
 * itself. Servers need no check here: a server that was deleted, or removed from the load balancer, becomes unhealthy
 * and is replaced.
 */
record StackDriftDetector(OpenStackSession cloud, Stack stack) {

    /** Returns whether drift is likely enough to check each resource. */
    static boolean areLikely(ObservedStack seen) {
        return seen.address().isEmpty()
                || seen.servers().values().stream()
                        .anyMatch(server -> server.address().isEmpty());
    }

    /** Returns the names of the missing resources. */
    List<String> parts() {
        return new HeatClient(cloud)
                .parts(stack).stream()
                        .filter(resource -> resource.exists() && isLost(resource))
                        .map(StackResource::name)
                        .toList();
    }

    private boolean isLost(StackResource resource) {
        return switch (resource.name()) {
            case LoadBalancerTemplate.BALANCER -> lacks(OpenStackService.OCTAVIA, "/lbaas/loadbalancers/", resource);
            case LoadBalancerTemplate.LISTENER -> lacks(OpenStackService.OCTAVIA, "/lbaas/listeners/", resource);
            case LoadBalancerTemplate.POOL -> lacks(OpenStackService.OCTAVIA, "/lbaas/pools/", resource);
            case LoadBalancerTemplate.PUBLIC_ADDRESS -> lacks(OpenStackService.NEUTRON, "/floatingips/", resource);
            default -> false;
        };
    }

    private boolean lacks(OpenStackService service, String path, StackResource resource) {
        return cloud.ask(service, "GET", path + OpenStackSession.encoded(resource.id()), Optional.empty())
                .isMissing();
    }
}
