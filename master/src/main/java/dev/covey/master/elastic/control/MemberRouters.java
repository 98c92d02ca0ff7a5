package dev.covey.master.elastic.control;

import dev.covey.master.elastic.balancers.BalancerDrainer;
import dev.covey.master.elastic.control.ElasticController.OwnedResources;
import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.PlannedAbsence;
import dev.covey.model.elastic.BalancerDrain;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The workers that send connections to the members of an elastic cluster: those with its load balancers, and those with
 * an instance in its network. A worker whose agent is offline keeps using a member that is being drained, and reports
 * none of those connections. So the drain time counts only from the moment since which all these workers have been in
 * contact with the masters.
 *
 * @param time the current cluster time
 */
record MemberRouters(Resources resources, OwnedResources all, Instant time) {

    /** How long a lost worker is taken to have lost only its agent. */
    static final Duration AGENT_GRACE = Duration.ofMinutes(2);

    /** Returns whether a worker may have connections to members that nobody reports. */
    boolean areSilent() {
        return statuses().anyMatch(this::isSilent) || all.balancers().stream().anyMatch(this::hasUnreportedRequests);
    }

    /** Returns since when all of them have been in touch with the masters; the present while one is not. */
    Instant inTouchSince() {
        return statuses()
                .filter(status -> isSilent(status) || status.state() == NodeStatus.State.READY)
                .map(status -> isSilent(status) ? time : status.since())
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    private boolean isSilent(NodeStatus status) {
        return status.absence().equals(Optional.of(PlannedAbsence.AGENT_RESTART))
                || (status.state() == NodeStatus.State.LOST
                        && time.isBefore(status.since().plus(AGENT_GRACE)));
    }

    /**
     * A load balancer that is closing cannot tell which instances its last requests went to. The report of a withdrawn
     * one is dropped with each new session.
     */
    private boolean hasUnreportedRequests(Resource<LoadBalancerSpec, NoStatus> balancer) {
        return balancer.spec().isIn(BalancerDrain.Phase.CLOSING)
                || (balancer.spec().isIn(BalancerDrain.Phase.WITHDRAWN)
                        && BalancerDrainer.isReady(resources, balancer.spec().node())
                        && ObservedBalancer.of(resources.view(), balancer.id()).isEmpty());
    }

    private Stream<NodeStatus> statuses() {
        Set<String> networks = all.members().stream()
                .map(member -> member.spec().setting().network())
                .filter(network -> !network.isEmpty())
                .collect(Collectors.toSet());
        Stream<String> withClients = all.instances().stream()
                .filter(instance -> networks.contains(instance.spec().setting().network()))
                .flatMap(instance -> instance.status().stream())
                .map(InstanceStatus::node);
        Stream<String> withBalancers = all.balancers().stream()
                .filter(balancer -> !balancer.spec().isIn(BalancerDrain.Phase.STOPPED))
                .map(balancer -> balancer.spec().node());
        return Stream.concat(withBalancers, withClients)
                .distinct()
                .flatMap(node -> resources.get(CoreKinds.NODE, node).flatMap(Resource::status).stream());
    }
}
