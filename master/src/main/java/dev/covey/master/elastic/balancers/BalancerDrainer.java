package dev.covey.master.elastic.balancers;

import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.model.NoStatus;
import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.PlannedAbsence;
import dev.covey.model.elastic.BalancerDrain;
import dev.covey.model.elastic.BalancerDrain.Phase;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Takes a load balancer out of service, one {@link Phase} at a time.
 *
 * @param time the current cluster time
 */
public record BalancerDrainer(Resources resources, Instant time) {

    /** The longest TTL of the DNS records that Covey publishes. */
    private static final int DNS_TTL_SECONDS = 30;

    /** A floating address must have moved before the port closes. */
    private static final int HANDOVER_SECONDS = 10;

    /** Whether a load balancer is in service and has a healthy instance to send requests to. */
    boolean takesRequests(Resource<LoadBalancerSpec, NoStatus> balancer) {
        return balancer.spec().drain().isEmpty()
                && resources
                        .get(CoreKinds.NODE, balancer.spec().node())
                        .flatMap(Resource::status)
                        .filter(NodeStatus::takesTraffic)
                        .isPresent()
                && observed(balancer).filter(ObservedBalancer::hasHealthyMember).isPresent();
    }

    /** Whether a load balancer works, but has no healthy instance. */
    boolean hasNobodyToServe(Resource<LoadBalancerSpec, NoStatus> balancer) {
        return isReady(resources, balancer.spec().node())
                && observed(balancer)
                        .filter(report -> report.state() == ReportedState.ACTIVE && !report.hasHealthyMember())
                        .isPresent();
    }

    /** Whether it has reported that it is ready to take a floating address from a draining worker. */
    boolean knowsPredecessor(Resource<LoadBalancerSpec, NoStatus> balancer) {
        return observed(balancer)
                .flatMap(ObservedBalancer::floating)
                .filter(ObservedBalancer.Floating::knowsPredecessor)
                .isPresent();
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
        long timeout = balancer.spec().listener().drainTimeout().toSeconds();
        Instant since = current.get().since();
        return switch (current.get().phase()) {
            case WITHDRAWN -> {
                if (!replaced) {
                    yield Optional.empty();
                }
                // An unresponsive worker may only have lost its agent. The agent must not find an order to close the
                // load balancer when it returns.
                boolean due = isReady(resources, balancer.spec().node())
                        && !expectsClients(balancer)
                        && neighbors(balancer.spec()).noneMatch(this::expectsClients);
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

    /** Whether DNS may still direct clients to the load balancer. */
    private boolean expectsClients(Resource<LoadBalancerSpec, NoStatus> balancer) {
        int handover = balancer.spec().listener().floatingAddress().isEmpty() ? 0 : HANDOVER_SECONDS;
        int seconds = Math.clamp(balancer.spec().listener().drainTimeout().toSeconds(), handover, DNS_TTL_SECONDS);
        return balancer.spec()
                .drain()
                .map(drain -> drain.phase() == Phase.WITHDRAWN && !hasPassed(drain.since(), seconds))
                .orElseGet(() -> takesRequests(balancer));
    }

    /** The sites of a worker close their ports together. One that left earlier would answer 404 in the meantime. */
    private Stream<Resource<LoadBalancerSpec, NoStatus>> neighbors(LoadBalancerSpec balancer) {
        return new SiteDirectory(resources)
                .balancers().stream()
                        .filter(other ->
                                balancer.sharesPorts() && other.spec().node().equals(balancer.node()));
    }

    /** Whether one that is not chosen can be deleted, because it is not waiting for its worker. */
    boolean isObsolete(LoadBalancerSpec balancer) {
        Optional<Resource<NodeSpec, NodeStatus>> node = resources.get(CoreKinds.NODE, balancer.node());
        if (node.isEmpty()) {
            return true;
        }
        boolean mayReturn = node.get().spec().serves(NodePurpose.BALANCER)
                && (!LoadBalancerPlacer.isInService(node.get()) || !isReady(resources, balancer.node()));
        return balancer.isIn(Phase.STOPPED) && !mayReturn;
    }

    /**
     * Returns the names of the ready workers whose load balancer for this cluster is in service, but serves no instance
     * or has yet to apply its last change.
     */
    public static List<String> workersNotServing(Resources resources, String cluster) {
        return resources.list(ElasticKinds.LOAD_BALANCER).stream()
                .filter(each -> each.spec().cluster().equals(cluster)
                        && each.spec().drain().isEmpty()
                        && isReady(resources, each.spec().node()))
                .filter(each -> ObservedBalancer.of(resources.view(), each.id())
                        .filter(report -> report.hasHealthyMember()
                                && report.generation() >= each.meta().generation())
                        .isEmpty())
                .map(each ->
                        resources.require(CoreKinds.NODE, each.spec().node()).name())
                .toList();
    }

    /** Whether its health and load reports count: it is in service, or still accepts requests. */
    public static boolean isReporting(Resources resources, LoadBalancerSpec balancer) {
        return balancer.drain().isEmpty() || (balancer.isIn(Phase.WITHDRAWN) && isReady(resources, balancer.node()));
    }

    /** Closes the load balancers of a deleted cluster, and returns whether all have finished their requests. */
    public boolean closeAll(List<Resource<LoadBalancerSpec, NoStatus>> balancers, TransactionBuilder builder) {
        boolean finished = true;
        for (Resource<LoadBalancerSpec, NoStatus> balancer : balancers) {
            LoadBalancerSpec spec = balancer.spec();
            if (spec.isIn(Phase.STOPPED) || !isReady(resources, spec.node())) {
                continue;
            }
            if (spec.isIn(Phase.CLOSING)) {
                finished &= spec.withDrain(next(balancer, true)).isIn(Phase.STOPPED);
            } else {
                // Other sites may keep the shared ports open. The domains were deleted with the cluster.
                builder.update(
                        balancer, spec.withSite(spec.site().withDomainsOnly()).withDrain(enter(Phase.CLOSING)));
                finished = false;
            }
        }
        return finished;
    }

    /** Whether a worker's agent carries out orders, as it still does while it waits to shut down. */
    public static boolean isReady(Resources resources, String node) {
        return resources
                .get(CoreKinds.NODE, node)
                .flatMap(Resource::status)
                .filter(status -> status.state() == NodeStatus.State.READY
                        || status.absence().equals(Optional.of(PlannedAbsence.EVACUATION)))
                .isPresent();
    }

    /** Whether a worker's load balancers run, as they also do while its agent restarts. */
    static boolean isServing(Resources resources, String node) {
        return isReady(resources, node)
                || resources
                        .get(CoreKinds.NODE, node)
                        .flatMap(Resource::status)
                        .filter(NodeStatus::takesTraffic)
                        .isPresent();
    }

    private Optional<ObservedBalancer> observed(Resource<LoadBalancerSpec, NoStatus> balancer) {
        return ObservedBalancer.of(resources.view(), balancer.id());
    }

    private boolean hasPassed(Instant since, long seconds) {
        return !time.isBefore(since.plusSeconds(seconds));
    }

    private Optional<BalancerDrain> enter(Phase phase) {
        return Optional.of(new BalancerDrain(phase, time));
    }
}
