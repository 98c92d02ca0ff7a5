package dev.covey.master.cluster.membership.masters;

import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeSpec.Availability;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A master that has been lost too long, and the stand-in chosen to replace it.
 *
 * @param lost a master that is not in maintenance
 * @param standIn a ready worker marked as a stand-in
 */
record MasterVacancy(Resource<NodeSpec, NodeStatus> lost, Resource<NodeSpec, NodeStatus> standIn) {

    /** With fewer, either quorum is lost or the lost master had no vote. */
    private static final int MIN_VOTERS = 3;

    /** Delay before a replacement is retried. */
    private static final Duration PAUSE = Duration.ofHours(1);

    /**
     * Returns the next vacancy to fill. Prefers a stand-in in a zone without a ready master, then the one with the
     * shortest delay.
     *
     * @param now cluster time
     */
    static Optional<MasterVacancy> of(Resources resources, Instant now) {
        List<Resource<NodeSpec, NodeStatus>> nodes = resources.list(CoreKinds.NODE);
        if (voters(nodes) < MIN_VOTERS || CommandPreconditions.holder(resources).isPresent()) {
            return Optional.empty();
        }
        return nodes.stream()
                .filter(node -> isLost(node) && !wasTried(resources, node.id(), now))
                .flatMap(lost -> fill(lost, nodes, now).stream())
                .findFirst();
    }

    /** Returns whether a master is lost, so that a vacancy may arise without a store change. */
    static boolean hasLostMaster(Resources resources) {
        return resources.list(CoreKinds.NODE).stream().anyMatch(MasterVacancy::isLost);
    }

    private static long voters(List<Resource<NodeSpec, NodeStatus>> nodes) {
        return nodes.stream()
                .filter(n -> n.spec().mayVote() && !n.spec().observer())
                .count();
    }

    private static boolean isLost(Resource<NodeSpec, NodeStatus> node) {
        return node.spec().master()
                && !node.spec().observer()
                && node.spec().availability() != Availability.MAINTENANCE
                && is(node, NodeStatus.State.LOST);
    }

    private static boolean is(Resource<NodeSpec, NodeStatus> node, NodeStatus.State state) {
        return node.status().filter(s -> s.state() == state).isPresent();
    }

    private static boolean wasTried(Resources resources, String lost, Instant now) {
        return resources.list(CoreKinds.OPERATION).stream()
                .filter(o -> o.spec().type().equals(OperationSpec.MASTER_STAND_IN))
                .filter(o -> o.spec().predecessor().equals(Optional.of(lost)))
                .anyMatch(o -> o.meta().createdAt().plus(PAUSE).isAfter(now));
    }

    private static Optional<MasterVacancy> fill(
            Resource<NodeSpec, NodeStatus> lost, List<Resource<NodeSpec, NodeStatus>> nodes, Instant now) {
        Set<String> covered = nodes.stream()
                .filter(n -> n.spec().master() && is(n, NodeStatus.State.READY))
                .map(n -> n.spec().zone())
                .collect(Collectors.toSet());
        long since = lost.status().orElseThrow().since().until(now).toSeconds();
        return nodes.stream()
                .filter(n -> mayStandIn(n) && n.spec().standInSeconds().orElseThrow() <= since)
                .min(Comparator.comparing((Resource<NodeSpec, NodeStatus> n) ->
                                covered.contains(n.spec().zone()))
                        .thenComparing(n -> n.spec().standInSeconds().orElseThrow())
                        .thenComparing(Resource::name))
                .map(standIn -> new MasterVacancy(lost, standIn));
    }

    private static boolean mayStandIn(Resource<NodeSpec, NodeStatus> node) {
        return node.spec().standInSeconds().isPresent()
                && node.spec().roles().equals(Set.of(NodeRole.WORKER))
                && node.spec().availability() == Availability.ACTIVE
                && is(node, NodeStatus.State.READY);
    }
}
