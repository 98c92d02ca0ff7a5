package dev.covey.master.guests.migration;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.BalancerDrain;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.HeartbeatSeen;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells a worker whose machine is shutting down to wait while its instances still move away. The worker bounds that
 * wait itself. For the dispatcher's thread.
 */
public record EvacuationBarrier(DispatchContext context) implements DispatchFeature {

    /** Long enough for replacements to start, and for DNS records and floating addresses to leave a load balancer. */
    private static final Duration REPLACEMENT_TIMEOUT = Duration.ofSeconds(45);

    @Override
    public void answer(AgentSession session, Heartbeat heartbeat, HeartbeatSeen.Builder answer) {
        context.member(session.node())
                .map(node -> new PlannedMoves(context.resources(), node))
                .filter(PlannedMoves::isEvacuating)
                .flatMap(moves -> migration(moves).or(() -> replacement(moves)))
                .ifPresent(answer::addLeaveAfter);
    }

    /** A source also stays until the target has started the instance, because it would have to take it back. */
    private Optional<String> migration(PlannedMoves moves) {
        Resources resources = moves.resources();
        Instant now = context.dependencies().time().now();
        return Stream.concat(
                        moves.leaving().stream().filter(instance -> !moves.hasFailedRecently(instance, now)),
                        resources.list(GuestKinds.WORKER_INSTANCE).stream()
                                .filter(instance -> InstanceMigration.active(resources.view(), instance.id())
                                        .filter(migration -> migration.phase() != InstanceMigration.Phase.COPYING)
                                        .filter(migration -> List.of(migration.source(), migration.target())
                                                .contains(moves.node().id()))
                                        .isPresent()))
                .findFirst()
                .map(instance -> "the migration of instance '%s'".formatted(instance.name()));
    }

    /** Replicas and load balancers are replaced as in a drain, if another worker can take them. */
    private Optional<String> replacement(PlannedMoves moves) {
        Resources resources = moves.resources();
        String node = moves.node().id();
        Instant deadline = moves.node().status().orElseThrow().since().plus(REPLACEMENT_TIMEOUT);
        boolean serves = resources.list(GuestKinds.WORKER_INSTANCE).stream()
                        .filter(instance -> instance.spec().kind() == InstanceClass.REPLICA
                                && instance.spec().running())
                        .flatMap(instance -> instance.status().stream())
                        .anyMatch(status -> status.node().equals(node))
                || resources.list(ElasticKinds.LOAD_BALANCER).stream()
                        .anyMatch(balancer -> balancer.spec().node().equals(node)
                                && !balancer.spec().isIn(BalancerDrain.Phase.STOPPED));
        boolean replaceable = resources.list(CoreKinds.NODE).stream()
                .anyMatch(other -> other.spec().worker()
                        && !PlannedMoves.isDrained(other)
                        && other.status().filter(NodeStatus::takesTraffic).isPresent());
        return Optional.of("other workers to replace its replicas and load balancers")
                .filter(_ -> serves
                        && replaceable
                        && context.dependencies().time().now().isBefore(deadline));
    }
}
