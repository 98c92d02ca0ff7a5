package dev.covey.master.guests.backups;

import dev.covey.master.guests.placement.LostServers;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.operations.OperationHistory;
import dev.covey.model.FieldChecks;
import dev.covey.model.NoStatus;
import dev.covey.model.PluralForms;
import dev.covey.model.Resource;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.ProgramSet;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a restore of the cluster does about the data that its records name: which servers count as lost, and where the
 * repositories are now. It is made on the restoring machine, before any master runs.
 */
public final class DataRestorePlan {
    /** A worker that has survived connects within this time, if it reaches the restored master. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    private final Resources saved;
    private final String replaced;
    private final List<Resource<NodeSpec, NodeStatus>> workers;
    private final List<String> silent;
    private final List<String> missingPools;
    private final List<String> lostPools;
    /** The places of the repositories that the machine has found, by id, newest first. */
    private final Map<String, String> found = new LinkedHashMap<>();

    /** What the restoring machine finds around it. Its methods block. */
    public interface Surroundings {
        /**
         * Returns the ids of those workers that seem to be gone.
         *
         * @param stopped whether they were stopped on purpose, so that their silence means nothing
         */
        List<String> silent(List<Resource<NodeSpec, NodeStatus>> workers, boolean stopped);

        boolean hasPool(PoolSpec pool);

        boolean hasRepository(String place);
    }

    /**
     * Looks for the workers, pools and repositories of a backup. Blocks.
     *
     * @param replaced id of the node that the machine becomes
     * @param destination where the backup was found, which need not be where it was written
     * @param lostPools names of the shared pools whose data is gone; no machine can tell that from a missing mount
     */
    public DataRestorePlan(
            Resources saved, String replaced, String destination, List<String> lostPools, Surroundings machine) {
        this.lostPools = lostPools.stream()
                .map(name -> sharedPool(saved, name))
                .distinct()
                .toList();
        this.saved = saved;
        this.replaced = replaced;
        boolean hasData = ClusterRepositories.all(saved).findAny().isPresent();
        workers = saved.stream(CoreKinds.NODE)
                .filter(node -> hasData && node.spec().serves(NodePurpose.INSTANCES))
                .toList();
        silent = machine.silent(
                workers.stream().filter(this::keepsItsPlace).toList(),
                OperationHistory.unfinished(saved, OperationSpec.CLUSTER_DELETE).isPresent());
        missingPools = saved.stream(GuestKinds.POOL)
                .filter(pool -> hasData && pool.spec().nodes().contains(replaced) && !machine.hasPool(pool.spec()))
                .map(Resource::id)
                .toList();
        ClusterRepositories.all(saved)
                .forEach(repository -> Stream.of(
                                ClusterRepositories.placeIn(destination, repository.id()),
                                repository.spec().to())
                        .filter(machine::hasRepository)
                        .findFirst()
                        .ifPresent(place -> found.put(repository.id(), place)));
    }

    private static String sharedPool(Resources saved, String name) {
        var pool =
                saved.named(GuestKinds.POOL, name).filter(found -> found.spec().isShared());
        FieldChecks.that(pool.isPresent(), "POOL", "a shared pool in the backup", name);
        return pool.orElseThrow().id();
    }

    /** A restore excludes all other masters. */
    private boolean keepsItsPlace(Resource<NodeSpec, NodeStatus> node) {
        return !node.id().equals(replaced) && !node.spec().master();
    }

    /** Returns whether the backup has data besides the cluster's records. */
    public boolean hasData() {
        return !repositories().isEmpty();
    }

    /** Returns what the machine needs in order to read the data, and to do the work of the node that it replaces. */
    public List<ProgramSet> programs() {
        if (!hasData()) {
            return List.of();
        }
        NodeSpec node = saved.require(CoreKinds.NODE, replaced).spec();
        List<ProgramSet> sets = new ArrayList<>(ProgramSet.forPurposes(
                node.purposes().stream().filter(node::serves).toList()));
        if (node.serves(NodePurpose.INSTANCES)
                && saved.stream(GuestKinds.WORKER_INSTANCE)
                        .anyMatch(
                                instance -> !instance.spec().options().machine().isEmpty())) {
            sets.add(ProgramSet.MACHINES);
        }
        sets.add(ProgramSet.BACKUPS);
        return List.copyOf(sets);
    }

    /** Unless one with the newest data is there, the restore waits for it, so that older data never takes its place. */
    private List<String> repositories() {
        boolean hasNewest = ClusterRepositories.current(saved).anyMatch(each -> found.containsKey(each.id()));
        return Stream.concat(
                        ClusterRepositories.preferred(saved).filter(_ -> !hasNewest).map(Resource::id).stream(),
                        found.keySet().stream())
                .distinct()
                .toList();
    }

    /** Returns the plan in sentences. */
    public List<String> describe() {
        Stream<String> sources = repositories().stream()
                .map(id -> found.containsKey(id)
                        ? "Images and data come from %s.".formatted(found.get(id))
                        : "Images and data wait for %s, which was not found."
                                .formatted(saved.require(GuestKinds.REPOSITORY, id)
                                        .spec()
                                        .to()));
        return Stream.of(
                        sources,
                        workers.stream().map(this::describe),
                        sharedPools().map(this::describeShared))
                .flatMap(lines -> lines)
                .toList();
    }

    private Stream<Resource<PoolSpec, NoStatus>> sharedPools() {
        return saved.stream(GuestKinds.POOL)
                .filter(pool -> hasData() && pool.spec().isShared());
    }

    private static Stream<PlacedVolume> volumesIn(Resources resources, String pool) {
        return resources.stream(GuestKinds.VOLUME)
                .filter(volume -> volume.spec().pool().equals(pool)
                        && !volume.spec().inTrash()
                        && !volume.spec().deleting())
                .map(volume -> PlacedVolume.of(resources, volume))
                .filter(volume -> volume.location().provisioned());
    }

    private String describeShared(Resource<PoolSpec, NoStatus> pool) {
        return "The shared pool '%s' had %s. %s"
                .formatted(
                        pool.name(),
                        PluralForms.count(volumesIn(saved, pool.id()).count(), "volume"),
                        lostPools.contains(pool.id())
                                ? "They come from the backup, into the default pool."
                                : "It keeps them, and they wait until you mount %s. If it is lost too, declare it lost (--lost-pool)."
                                        .formatted(pool.spec().source()));
    }

    /** A volume of a lost shared pool becomes one that the replaced machine had in its default pool. */
    private void leavePool(PlacedVolume volume, TransactionBuilder builder) {
        builder.update(volume.resource(), volume.spec().withPool(""))
                .status(
                        volume.resource().key(),
                        VolumeStatus.pendingAt(
                                volume.location()
                                        .movedTo(replaced, volume.location().copy()),
                                volume.space()));
    }

    private String describe(Resource<NodeSpec, NodeStatus> worker) {
        long instances = saved.stream(GuestKinds.WORKER_INSTANCE)
                .filter(each -> each.spec().keepsData()
                        && each.status()
                                .filter(status -> status.node().equals(worker.id()))
                                .isPresent())
                .count();
        long volumes = saved.stream(GuestKinds.VOLUME)
                .filter(each -> !each.spec().inTrash()
                        && PlacedVolume.of(saved, each).location().node().equals(worker.id()))
                .count();
        String restored = "They come from the backup, on the servers that have room";
        String outcome;
        if (!keepsItsPlace(worker)) {
            outcome = (worker.id().equals(replaced) ? "This machine replaces it. " : "As a master, it is excluded. ")
                    + restored;
        } else if (silent.contains(worker.id())) {
            outcome = "It does not answer. %s, unless it connects within a minute".formatted(restored);
        } else {
            outcome = "It keeps them, and Covey waits for it";
        }
        return "'%s' had %s and %s. %s."
                .formatted(
                        worker.name(),
                        PluralForms.count(instances, "instance"),
                        PluralForms.count(volumes, "volume"),
                        outcome);
    }

    /**
     * Adds the plan to the first state of the restored cluster.
     *
     * @param bucket the access with which the backup was fetched, with a key that is sealed for the given row
     */
    public void write(
            Resources restored,
            TransactionBuilder builder,
            Instant now,
            Function<String, Optional<BackupSchedule.BucketAccess>> bucket) {
        if (!hasData()) {
            return;
        }
        found.forEach((id, place) -> {
            var repository = restored.require(GuestKinds.REPOSITORY, id);
            builder.update(
                    repository,
                    repository
                            .spec()
                            .at(
                                    place,
                                    bucket.apply(repository.key().specRow())
                                            .filter(_ -> place.startsWith(BackupSchedule.BUCKET))));
        });
        lostPools.stream().flatMap(pool -> volumesIn(restored, pool)).forEach(volume -> leavePool(volume, builder));
        List<String> others =
                workers.stream().filter(this::keepsItsPlace).map(Resource::id).toList();
        Instant notBefore = others.isEmpty() ? now : now.plus(GRACE);
        builder.put(
                LostServers.ROW,
                new LostServers(
                        restored.view().incarnation(),
                        replaced,
                        missingPools,
                        others,
                        silent,
                        repositories(),
                        notBefore,
                        false));
    }
}
