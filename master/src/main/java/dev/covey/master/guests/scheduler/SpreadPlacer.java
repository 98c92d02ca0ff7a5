package dev.covey.master.guests.scheduler;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.resource.Resources;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Places instances, and spreads those of an elastic cluster over zones, then workers. Spreading is a preference: it
 * never keeps an instance from running. Used for one pass, by one thread.
 */
public final class SpreadPlacer {

    private final Resources resources;
    private final WorkerInventory workers;
    private final Scheduler scheduler;
    private final Map<String, Group> groups = new HashMap<>();

    /**
     * The instances of one cluster.
     *
     * @param lasting those that are not about to be replaced; they decide, so that an update ends evenly spread
     * @param present also those that still wait for their replacement; they break ties
     * @param workers ids of those that have any of them
     */
    private record Group(SpreadCounts lasting, SpreadCounts present, Set<String> avoided, Set<String> workers) {
        long rank(String worker) {
            long penalty = avoided.contains(worker) ? SpreadCounts.LIMIT : 0;
            return (penalty + lasting.crowding(worker)) * SpreadCounts.LIMIT + present.crowding(worker);
        }

        void add(String worker, boolean lasts) {
            workers.add(worker);
            present.add(worker, 1);
            lasting.add(worker, lasts ? 1 : 0);
        }
    }

    /** Places on these workers. */
    public SpreadPlacer(Resources resources, WorkerInventory workers) {
        this.resources = resources;
        this.workers = workers;
        this.scheduler = workers.scheduler();
    }

    /** Chooses a worker and reserves the need there; empty if none can take the instance. */
    public Optional<CandidateNode> place(InstanceSpec instance, ResourceRequirements requirements) {
        Optional<String> cluster = cluster(instance);
        if (cluster.isEmpty()) {
            return scheduler.place(requirements);
        }
        Group group = groups.computeIfAbsent(cluster.get(), this::read);
        Optional<CandidateNode> chosen =
                scheduler.choose(requirements, single(cluster.get(), group).orElse(group::rank));
        chosen.ifPresent(node -> {
            node.allocate(requirements);
            group.add(node.id(), true);
        });
        return chosen;
    }

    /**
     * Ranks the workers for a service of one instance. It stays where its image and its clients are, and otherwise goes
     * where it can have its port.
     */
    private Optional<ToLongFunction<String>> single(String cluster, Group group) {
        return resources
                .get(CoreKinds.CLUSTER, cluster)
                .flatMap(found -> ElasticSpec.of(found.spec()))
                .filter(spec -> spec.shape() instanceof WorkloadShape.Service
                        && spec.scale().maxSize() == 1)
                .map(spec -> {
                    Map<String, Long> ranks = new HashMap<>();
                    resources.stream(ElasticKinds.LOAD_BALANCER)
                            .map(Resource::spec)
                            .filter(each -> spec.servesDirectly()
                                    && each.ports().contains(spec.listener().port()))
                            .forEach(each ->
                                    ranks.put(each.node(), each.cluster().equals(cluster) ? -1L : 1L));
                    group.workers().forEach(worker -> ranks.put(worker, -2L));
                    group.avoided().forEach(worker -> ranks.put(worker, 2L));
                    return worker -> ranks.getOrDefault(worker, 0L);
                });
    }

    /** The underlying scheduler, which explains why there is no place. */
    public Scheduler scheduler() {
        return scheduler;
    }

    private static Optional<String> cluster(InstanceSpec instance) {
        return instance.owner().filter(InstanceSpec.Owner::isMember).map(InstanceSpec.Owner::cluster);
    }

    private Group read(String cluster) {
        ElasticState state = ElasticState.of(resources.view(), cluster).orElseGet(() -> ElasticState.first(0));
        Optional<ElasticSpec> rolling = resources
                .get(CoreKinds.CLUSTER, cluster)
                .flatMap(c -> ElasticSpec.of(c.spec()))
                .filter(spec -> spec.rollout().mode() == RolloutPolicy.Mode.ROLLING)
                .filter(spec -> spec.rollout().canary() == 0);
        Group group = new Group(
                new SpreadCounts(resources, List.of()),
                new SpreadCounts(resources, List.of()),
                state.spread().avoided().keySet(),
                new HashSet<>());
        for (Resource<InstanceSpec, InstanceStatus> instance : resources.list(GuestKinds.INSTANCE)) {
            String worker = instance.status().map(InstanceStatus::node).orElse("");
            if (cluster(instance.spec()).equals(Optional.of(cluster))
                    && workers.isOpen(worker)
                    && !state.leaving().containsKey(instance.id())) {
                int version = instance.spec()
                        .owner()
                        .flatMap(InstanceSpec.Owner::memberVersion)
                        .orElseThrow();
                boolean outdated =
                        rolling.filter(spec -> spec.version() != version).isPresent();
                group.add(worker, !outdated && !state.spread().isMoving(instance.id()));
            }
        }
        return group;
    }
}
