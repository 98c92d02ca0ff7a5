package dev.covey.master.elastic.control;

import dev.covey.master.elastic.control.ElasticController.OwnedResources;
import dev.covey.master.guests.groups.DrainState;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a stopped service or job from running anything. Its instances are deleted once they have ended, except a
 * stateful member, which keeps its worker and its files. Runs that were due meanwhile are not made up for.
 */
public record StopPlanner(
        Resource<ClusterSpec, ClusterStatus> cluster,
        OwnedResources all,
        Resources resources,
        ReconcileContext context,
        TransactionBuilder builder) {
    /** Returns whether the service or job with this id is to be stopped, and a process of it may still run. */
    public static boolean isStopping(Resources resources, String cluster) {
        return resources
                        .get(ElasticKinds.ELASTIC_CLUSTER, cluster)
                        .filter(found -> found.spec().definition().stopped())
                        .isPresent()
                && instancesOf(resources, cluster).anyMatch(instance -> !hasEnded(instance));
    }

    private static Stream<Resource<InstanceSpec, InstanceStatus>> instancesOf(Resources resources, String cluster) {
        return resources.stream(GuestKinds.INSTANCE)
                .filter(instance -> instance.spec()
                        .owner()
                        .filter(owner -> !owner.isBastion() && owner.cluster().equals(cluster))
                        .isPresent());
    }

    /** One that has failed or cannot be reached never reports that it has stopped. */
    private static boolean hasEnded(Resource<InstanceSpec, InstanceStatus> instance) {
        return !instance.spec().running()
                && instance.status()
                        .filter(status ->
                                !status.node().isEmpty() && status.state() != InstanceStatus.State.UNREACHABLE)
                        .filter(status -> status.state() == InstanceStatus.State.RUNNING
                                || status.applied()
                                        .filter(applied -> applied.generation()
                                                == instance.meta().generation())
                                        .isEmpty())
                        .isEmpty();
    }

    /** Returns the next state if the cluster is stopped, or its members must start again first. */
    Optional<ElasticState> reconcile(ElasticSpec spec, ElasticState before, int most) {
        if (spec.stopped()) {
            return Optional.of(stop(spec, before, most));
        }
        if (before.status().state() != ClusterStatus.State.STOPPED
                || all.members().stream().allMatch(member -> member.spec().running())) {
            return Optional.empty();
        }
        all.members().forEach(member -> builder.update(member, member.spec().running(true)));
        return Optional.of(before.withStatus(new ClusterStatus(ClusterStatus.State.PROVISIONING, "", List.of())));
    }

    private ElasticState stop(ElasticSpec spec, ElasticState before, int most) {
        Set<String> removed = new JobRuns(cluster, resources, context.time())
                .finish(builder).stream().map(JobRun::instance).collect(Collectors.toCollection(HashSet::new));
        List<Resource<InstanceSpec, InstanceStatus>> due = instancesOf(resources, cluster.id())
                .filter(instance -> !removed.contains(instance.id()))
                .filter(instance -> instance.spec().running()
                        ? InstanceMigration.active(resources.view(), instance.id())
                                .isEmpty()
                        : hasEnded(instance) && !instance.spec().updatesInPlace())
                .limit(most)
                .toList();
        for (var instance : due) {
            if (instance.spec().running()) {
                builder.update(instance, instance.spec().running(false));
            } else {
                builder.delete(instance);
                removed.add(instance.id());
            }
        }
        var _ = new LoadBalancerPlanner(cluster, resources, all, context, builder)
                .reconcile(
                        spec, all.members().stream().map(Resource::id).collect(Collectors.toSet()), removed, Set.of());
        return before.with()
                .fallback(Optional.empty())
                .leaving(Map.of())
                .seen(Map.of())
                .healthy(0)
                .drains(DrainState.NONE)
                .release(before.release().filter(run -> run.state() != JobRun.RunState.RUNNING))
                .nextRun(Optional.empty())
                .status(new ClusterStatus(ClusterStatus.State.STOPPED, "It is stopped.", List.of()))
                .build();
    }
}
