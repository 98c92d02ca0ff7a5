package dev.covey.master.guests.instances;

import dev.covey.master.cluster.workloads.WorkloadKind;
import dev.covey.master.cluster.workloads.WorkloadOutcomes;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.SharingGroup;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.util.stream.Stream;

/** Describes how operations on a node, such as a drain, affect its instances that no elastic cluster replaces. */
@SuppressWarnings("ImmutableEnumChecker") // the outcomes are a record of strings
public enum InstanceWorkload implements WorkloadKind {
    KEEP_CONTAINER(
            "Container of class keep",
            new WorkloadOutcomes(
                    Shared.RUNS, Shared.RESTARTS, Shared.STAYS, Shared.BLOCKS, Shared.WAITS, Shared.RESTORED)),
    KEEP_MACHINE(
            "Virtual machine of class keep",
            new WorkloadOutcomes(
                    Shared.RUNS, Shared.RESTARTS, Shared.MIGRATES, Shared.BLOCKS, Shared.WAITS, Shared.RESTORED)),
    REPLICA(
            "Instance of class replica",
            new WorkloadOutcomes(
                    Shared.RUNS,
                    "Starts on another worker with a new disk. If no worker fits, it starts again with the node.",
                    "Starts on another worker with a new disk, if it runs. This needs a confirmation. It stays until a worker fits.",
                    Shared.BLOCKS,
                    "Starts on another worker with a new disk.",
                    Shared.RUNS)),
    SINGLETON_WITH_VOLUMES(
            "Singleton with volumes",
            new WorkloadOutcomes(
                    Shared.RUNS,
                    Shared.MOVES_FIRST,
                    Shared.MIGRATES,
                    Shared.BLOCKS,
                    "Starts on another worker once its lease has run out, if all of its data is in volumes, and those are shared or have replicas from one moment within the limit on data loss. Otherwise it waits, and an alarm names the command that accepts the loss.",
                    Shared.RESTORED)),
    SINGLETON_SHARING_VOLUMES(
            "Singleton that shares a volume",
            new WorkloadOutcomes(
                    Shared.RUNS,
                    "Migrates first like a singleton with volumes, if all containers that share them can. Otherwise it is shut down and waits for the node.",
                    "Migrates together with all containers that share its volumes. It stays if one of them is pinned or no singleton, or if no worker fits.",
                    Shared.BLOCKS,
                    "Fails over like a singleton with volumes, but only together with all containers that share them.",
                    Shared.RESTORED)),
    SINGLETON_WITHOUT_VOLUMES(
            "Singleton without volumes",
            new WorkloadOutcomes(
                    Shared.RUNS,
                    Shared.MOVES_FIRST,
                    Shared.MIGRATES,
                    Shared.BLOCKS,
                    "Waits for the node, and an alarm says so. With a disposable disk, it starts on another worker with a new disk once its lease has run out.",
                    Shared.RESTORED)),
    PINNED(
            "Pinned instance",
            new WorkloadOutcomes(
                    Shared.RUNS, Shared.RESTARTS, Shared.STAYS, Shared.BLOCKS, Shared.WAITS, Shared.RESTORED));

    /** The answers that several kinds share. */
    private static final class Shared {
        static final String RUNS = "Keeps running.";
        static final String RESTARTS = "Is shut down if it runs, and then starts again with the node.";
        static final String STAYS = "Stays on the node and keeps running.";
        static final String MOVES_FIRST =
                "By default, first migrates to another worker with its current data. If it cannot, it is shut down and waits for the node.";
        static final String MIGRATES = "Migrates to another worker with its data. It stays if no worker fits.";
        static final String BLOCKS = "Prevents the removal. On a compromised node, it is treated as on a lost one.";
        static final String WAITS = "Waits for the node.";
        static final String RESTORED =
                "Starts only on the newest copy of its data. Otherwise it waits, and says which command continues.";

        private Shared() {}
    }

    private final String title;
    private final WorkloadOutcomes outcomes;

    InstanceWorkload(String title, WorkloadOutcomes outcomes) {
        this.title = title;
        this.outcomes = outcomes;
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public WorkloadOutcomes outcomes() {
        return outcomes;
    }

    @Override
    public Stream<String> namesOn(Resources resources, String node) {
        return on(resources, node).map(Resource::name);
    }

    @Override
    public Stream<String> leaving(Resources resources, String node) {
        return on(resources, node)
                .filter(instance -> switch (this) {
                    case KEEP_MACHINE -> !instance.spec().options().volumes().isEmpty();
                    case SINGLETON_WITH_VOLUMES, SINGLETON_WITHOUT_VOLUMES -> true;
                    case REPLICA -> instance.spec().running();
                    case SINGLETON_SHARING_VOLUMES ->
                        SharingGroup.of(resources, instance).follows(resources, instance.id());
                    case KEEP_CONTAINER, PINNED -> false;
                })
                .map(Resource::name);
    }

    /** Both ends of a migration count, because the source takes back what the target refuses. */
    private Stream<Resource<WorkerInstanceSpec, InstanceStatus>> on(Resources resources, String node) {
        return resources.list(GuestKinds.WORKER_INSTANCE).stream()
                .filter(instance -> instance.status()
                                .filter(status -> status.node().equals(node))
                                .isPresent()
                        || InstanceMigration.active(resources.view(), instance.id())
                                .filter(migration -> migration.standby().equals(node))
                                .isPresent())
                .filter(instance -> instance.spec().keepsData() && of(resources, instance) == this);
    }

    /** Returns the kind of an instance that keeps its data. */
    public static InstanceWorkload of(Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> resource) {
        WorkerInstanceSpec instance = resource.spec();
        if (!instance.placement().node().isEmpty()) {
            return PINNED;
        }
        return switch (instance.kind()) {
            case KEEP -> instance.options().machine().isPresent() ? KEEP_MACHINE : KEEP_CONTAINER;
            case REPLICA -> REPLICA;
            case SINGLETON -> {
                if (instance.options().volumes().isEmpty()) {
                    yield SINGLETON_WITHOUT_VOLUMES;
                }
                yield SharingGroup.of(resources, resource).isAlone()
                        ? SINGLETON_WITH_VOLUMES
                        : SINGLETON_SHARING_VOLUMES;
            }
        };
    }
}
