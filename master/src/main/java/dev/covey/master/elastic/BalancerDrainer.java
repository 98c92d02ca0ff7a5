package dev.covey.master.elastic;

import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.model.BalancerDrain;
import dev.covey.model.BalancerDrain.Phase;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.NoStatus;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.Optional;

/**
 * Takes a load balancer out of service, one {@link Phase} at a time.
 *
 * @param time the current cluster time
 */
record BalancerDrainer(Resources resources, Instant time) {

    /** The longest TTL of the DNS records that Covey publishes. */
    private static final int DNS_TTL_SECONDS = 30;

    /** Whether a load balancer is in service and has a healthy instance to send requests to. */
    boolean takesRequests(Resource<LoadBalancerSpec, NoStatus> balancer) {
        return balancer.spec().drain().isEmpty()
                && isReady(resources, balancer.spec().node())
                && observed(balancer).filter(ObservedBalancer::hasHealthyMember).isPresent();
    }

    /**
     * The next state of a load balancer that is no longer chosen; empty if it stays in service.
     *
     * @param replaced whether one of the chosen load balancers takes requests
     */
    Optional<BalancerDrain> next(Resource<LoadBalancerSpec, NoStatus> balancer, boolean replaced) {
        Optional<BalancerDrain> current = balancer.spec().drain();
        if (current.isEmpty()) {
            return replaced ? enter(Phase.WITHDRAWN) : current;
        }
        int timeout = balancer.spec().listener().drainSeconds();
        Instant since = current.get().since();
        return switch (current.get().phase()) {
            case WITHDRAWN -> {
                if (!replaced) {
                    yield Optional.empty();
                }
                // A silent worker may only have lost its agent, which must not find an order to
                // close when it returns.
                boolean due = isReady(resources, balancer.spec().node())
                        && hasPassed(since, Math.min(DNS_TTL_SECONDS, timeout));
                yield due ? enter(Phase.CLOSING) : current;
            }
            case CLOSING -> {
                boolean finished = observed(balancer)
                        .filter(o -> o.state() == ReportedState.STOPPED)
                        .isPresent();
                yield finished || hasPassed(since, timeout) ? enter(Phase.STOPPED) : current;
            }
            case STOPPED -> current;
        };
    }

    /** Whether one that is not chosen can be deleted, because it is not waiting for its worker. */
    boolean isObsolete(LoadBalancerSpec balancer) {
        Optional<NodeSpec> node = resources.get(Type.NODE, balancer.node()).map(Resource::spec);
        if (node.isEmpty()) {
            return true;
        }
        boolean mayReturn = node.get().worker()
                && (node.get().availability() != NodeSpec.Availability.ACTIVE || !isReady(resources, balancer.node()));
        return balancer.isIn(Phase.STOPPED) && !mayReturn;
    }

    /** Whether its health and load reports count: it is in service, or still accepts requests. */
    static boolean isReporting(Resources resources, LoadBalancerSpec balancer) {
        return balancer.drain().isEmpty() || (balancer.isIn(Phase.WITHDRAWN) && isReady(resources, balancer.node()));
    }

    private static boolean isReady(Resources resources, String node) {
        return resources
                .get(Type.NODE, node)
                .flatMap(Resource::status)
                .filter(status -> status.state() == NodeStatus.State.READY)
                .isPresent();
    }

    private Optional<ObservedBalancer> observed(Resource<LoadBalancerSpec, NoStatus> balancer) {
        return ObservedBalancer.of(resources.view(), balancer.id());
    }

    private boolean hasPassed(Instant since, int seconds) {
        return !time.isBefore(since.plusSeconds(seconds));
    }

    private Optional<BalancerDrain> enter(Phase phase) {
        return Optional.of(new BalancerDrain(phase, time));
    }
}
