package dev.covey.master.elastic.control;

import dev.covey.master.guests.groups.ElasticState.Presence;
import dev.covey.master.guests.groups.SpreadState;
import dev.covey.master.guests.groups.SpreadState.Move;
import dev.covey.master.guests.scheduler.CandidateNode;
import dev.covey.master.guests.scheduler.ResourceRequirements;
import dev.covey.master.guests.scheduler.Scheduler;
import dev.covey.master.guests.scheduler.SpreadCounts;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Restores the spread of an elastic cluster by naming one instance at a time for {@link ReplicaPlanner} to replace.
 * Every move strictly improves the spread, so moves come to an end. Used for one pass.
 */
final class SpreadRebalancer {

    /** How long a worker must have been ready before healthy instances move to it. */
    private static final Duration WORKER_STABLE = Duration.ofMinutes(1);

    /** How long all instances must have been healthy before a move starts. */
    private static final Duration CLUSTER_STABLE = Duration.ofSeconds(30);

    /** The time a new instance has to get its image and become healthy. */
    private static final Duration STARTUP = Duration.ofMinutes(10);

    private static final Duration AVOID_FOR = Duration.ofMinutes(15);

    private final Resources resources;
    private final ElasticSpec spec;
    private final List<ElasticMember> members;
    private final List<ElasticMember> staying;
    private final Instant now;

    /** The state to store, and the warning to show while the cluster is not spread. */
    record Result(SpreadState state, Optional<String> warning) {}

    SpreadRebalancer(Resources resources, ElasticSpec spec, List<ElasticMember> members, Instant now) {
        this.resources = resources;
        this.spec = spec;
        this.members = members;
        this.staying = members.stream().filter(ElasticMember::stays).toList();
        this.now = now;
    }

    /** Continues, abandons or starts a move in a cluster that should have {@code size} instances. */
    Result next(SpreadState before, int size) {
        if (spec.shape().inCloud()) {
            return new Result(SpreadState.NONE, Optional.empty());
        }
        WorkerInventory workers = new WorkerInventory(resources, _ -> false);
        Map<String, Instant> avoided = avoided(before, workers);
        Optional<Move> move = before.move()
                .filter(m -> isEnabled() && !isReplacing() && source(m).isPresent())
                .filter(m -> workers.isOpen(m.target())); // a worker that is away is not to blame
        if (move.isPresent() && hasFailed(move.get(), workers)) {
            avoided.put(move.get().target(), now.plus(AVOID_FOR));
            move = Optional.empty();
        }
        if (move.isEmpty()
                && (isReplacing()
                        || staying.size() != size
                        || findMove(workers, staying, Set.of()).isEmpty())) {
            return new Result(new SpreadState(move, avoided), singleWorkerWarning(size));
        }
        List<ElasticMember> movable =
                staying.stream().filter(m -> !m.scaleInProtected()).toList();
        Optional<Move> possible = move.or(() -> findMove(workers, movable, avoided.keySet()));
        if (move.isEmpty() && isEnabled() && isStable()) {
            move = possible.filter(m -> hasBeenReady(m.target()));
        }
        return new Result(
                new SpreadState(move, avoided),
                Optional.of(
                        "The instances are not spread evenly over zones and workers. " + remedy(possible.isPresent())));
    }

    /** A new instance that stays unhealthy while its equals are healthy points to its worker. */
    private Map<String, Instant> avoided(SpreadState before, WorkerInventory workers) {
        Map<String, Instant> avoided = new HashMap<>(before.avoided());
        avoided.values().removeIf(now::isAfter);
        for (ElasticMember member : staying) {
            if (member.isOverdue(spec.lifecycle(), now)
                    && member.seen().since().isBefore(member.createdAt().plus(STARTUP))
                    && workers.isOpen(member.worker())
                    && staying.stream().anyMatch(m -> m.isHealthy() && m.version() == member.version())) {
                avoided.putIfAbsent(member.worker(), now.plus(AVOID_FOR));
            }
        }
        return avoided;
    }

    private boolean isEnabled() {
        return spec.rebalance() && !(spec.shape() instanceof WorkloadShape.VpnWorkers);
    }

    private boolean isReplacing() {
        boolean rolling = spec.rollout().mode() == RolloutPolicy.Mode.ROLLING;
        return staying.stream().anyMatch(m -> m.displaced() || (rolling && m.version() != spec.version()));
    }

    private boolean isStable() {
        return members.stream().allMatch(m -> m.stays() && m.hasBeen(Presence.HEALTHY, CLUSTER_STABLE, now));
    }

    private boolean hasBeenReady(String worker) {
        return resources
                .get(CoreKinds.NODE, worker)
                .flatMap(Resource::status)
                .filter(status -> !now.isBefore(status.since().plus(WORKER_STABLE)))
                .isPresent();
    }

    private Optional<ElasticMember> source(Move move) {
        return staying.stream()
                .filter(m -> m.id().equals(move.instance()) && !m.scaleInProtected())
                .findFirst();
    }

    /** Whether the replacement is overdue, unhealthy, or on a worker that is no improvement. */
    private boolean hasFailed(Move move, WorkerInventory workers) {
        if (now.isAfter(move.since()
                .plus(STARTUP)
                .plus(spec.lifecycle().timeout(true))
                .plusSeconds(spec.rollout().minReady()))) {
            return true;
        }
        List<ElasticMember> added = staying.stream()
                .filter(m ->
                        !m.createdAt().isBefore(move.since()) && !m.worker().isEmpty())
                .toList();
        ElasticMember source = source(move).orElseThrow();
        SpreadCounts others =
                counts(workers, m -> !m.equals(source) && m.createdAt().isBefore(move.since()));
        long before = others.crowding(source.worker());
        return !added.isEmpty()
                && added.stream()
                        .allMatch(m -> m.isOverdue(spec.lifecycle(), now) || others.crowding(m.worker()) >= before);
    }

    private SpreadCounts counts(WorkerInventory workers, Predicate<ElasticMember> which) {
        return new SpreadCounts(
                resources,
                staying.stream()
                        .filter(which)
                        .map(ElasticMember::worker)
                        .filter(workers::isOpen)
                        .toList());
    }

    /** Finds the most crowded candidate for which a less crowded worker has room. */
    private Optional<Move> findMove(WorkerInventory workers, List<ElasticMember> candidates, Set<String> avoided) {
        SpreadCounts counts = counts(workers, _ -> true);
        Scheduler scheduler = workers.scheduler();
        ResourceRequirements requirements =
                workers.need(spec.member().onWorker().orElseThrow()).failedOn(avoided);
        List<ElasticMember> ordered = candidates.stream()
                .filter(m -> workers.isOpen(m.worker()))
                .sorted(Comparator.comparingLong((ElasticMember m) -> -counts.crowding(m.worker()))
                        .thenComparing(ElasticMember::createdAt)
                        .thenComparing(ElasticMember::id))
                .toList();
        for (ElasticMember member : ordered) {
            counts.add(member.worker(), -1);
            long here = counts.crowding(member.worker());
            Optional<CandidateNode> target =
                    here == 0 ? Optional.empty() : scheduler.choose(requirements, counts::crowding);
            if (target.isPresent() && counts.crowding(target.get().id()) < here) {
                return Optional.of(new Move(member.id(), target.get().id(), now));
            }
            counts.add(member.worker(), 1);
        }
        return Optional.empty();
    }

    private String remedy(boolean possible) {
        if (spec.shape() instanceof WorkloadShape.VpnWorkers) {
            return "VPN instances are not moved, because that would disconnect users.";
        }
        if (!isEnabled()) {
            return "Rebalancing is turned off.";
        }
        return possible
                ? "They will be moved one at a time."
                : "They are protected, or a new instance recently failed on the emptier workers.";
    }

    private Optional<String> singleWorkerWarning(int size) {
        List<String> used =
                staying.stream().map(ElasticMember::worker).distinct().toList();
        if (size < 2 || staying.size() < 2 || used.size() != 1) {
            return Optional.empty();
        }
        return resources
                .get(CoreKinds.NODE, used.getFirst())
                .map(worker -> "All instances run on worker '%s' and would fail with it.".formatted(worker.name()));
    }
}
