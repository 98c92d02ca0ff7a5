package dev.covey.master.guests.placement;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.CopiedGrowth;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.model.guests.storage.VolumeSpace;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A volume with its pool and its location, which is the initial one until it has a status. */
public record PlacedVolume(
        Resource<VolumeSpec, VolumeStatus> resource, Optional<PoolSpec> pool, VolumeStatus.Location location) {

    /** Reads the pool and the location of a volume. */
    public static PlacedVolume of(Resources resources, Resource<VolumeSpec, VolumeStatus> volume) {
        VolumeSpec.Origin origin = volume.spec().origin();
        boolean exists = !origin.copy().isEmpty();
        String copy = exists ? origin.copy() : volume.id() + "-0";
        return new PlacedVolume(
                volume,
                volume.spec().pool().isEmpty()
                        ? Optional.empty()
                        : resources.get(GuestKinds.POOL, volume.spec().pool()).map(Resource::spec),
                volume.status()
                        .map(VolumeStatus::location)
                        .orElse(new VolumeStatus.Location(
                                origin.node(),
                                copy,
                                exists,
                                false,
                                "",
                                0,
                                0,
                                resources.view().incarnation())));
    }

    /** Finds a volume by id or name, or throws a not-found problem. */
    public static PlacedVolume find(Resources resources, String volume) {
        return of(resources, resources.find(GuestKinds.VOLUME, volume));
    }

    /** The same for a volume that a user names, which must not be in the trash. */
    public static PlacedVolume findLive(Resources resources, String volume) {
        PlacedVolume found = find(resources, volume);
        if (found.spec().inTrash()) {
            throw new ProblemException(new Problem.NotFound(GuestKinds.VOLUME, volume));
        }
        return found;
    }

    /** Returns the volumes that are attached to an instance, in the order of attachment. */
    public static List<PlacedVolume> attachedTo(Resources resources, WorkerInstanceSpec instance) {
        return instance.options().volumes().stream()
                .flatMap(mount -> resources.get(GuestKinds.VOLUME, mount.volume()).stream())
                .map(volume -> of(resources, volume))
                .toList();
    }

    /** Returns whether its current data has the snapshot with this id. */
    public boolean hasSnapshot(String id) {
        return snapshots().stream().anyMatch(each -> each.id().equals(id));
    }

    /** Returns the instances that it is attached to. Only containers on one worker can share it. */
    public List<Resource<WorkerInstanceSpec, InstanceStatus>> users(Resources resources) {
        return resources.list(GuestKinds.WORKER_INSTANCE).stream()
                .filter(each -> each.spec().mounts(id()))
                .toList();
    }

    /** Returns the instances that share it with the one of this id. */
    public List<Resource<WorkerInstanceSpec, InstanceStatus>> usersBeside(Resources resources, String instance) {
        return users(resources).stream()
                .filter(each -> !each.id().equals(instance))
                .toList();
    }

    /** Returns the services and jobs whose present settings mount it. */
    public List<Resource<ElasticClusterSpec, ClusterStatus>> services(Resources resources) {
        return resources.list(ElasticKinds.ELASTIC_CLUSTER).stream()
                .filter(service -> service.spec()
                        .definition()
                        .member()
                        .onWorker()
                        .filter(template -> template.mounts(id()))
                        .isPresent())
                .toList();
    }

    /** Returns the single instances, services and jobs that mount it. */
    public Stream<Resource<?, ?>> mounters(Resources resources) {
        return Stream.concat(
                users(resources).stream().filter(user -> user.spec().owner().isEmpty()), services(resources).stream());
    }

    /** Returns the volume's id. */
    public String id() {
        return resource.id();
    }

    /** Returns the volume's name. */
    public String name() {
        return resource.name();
    }

    /** Returns the volume's specification. */
    public VolumeSpec spec() {
        return resource.spec();
    }

    /** Returns whether several workers see the same data. */
    public boolean isShared() {
        return pool.filter(PoolSpec::isShared).isPresent();
    }

    /** Returns whether a worker has the volume's pool. */
    public boolean hasPoolOn(String node) {
        return pool.map(spec -> spec.nodes().contains(node)).orElse(true);
    }

    /**
     * Returns whether the cluster was restored and has not found out yet which copy is the newest; see
     * {@link NewestCopy}.
     */
    public boolean isUnverified(StoreView view) {
        return location.incarnation() != view.incarnation() && location.provisioned() && !isShared();
    }

    /** Returns whether an instance on this worker can use the volume without a migration. */
    public boolean isUsableOn(String node) {
        if (location.node().equals(node)) {
            return true;
        }
        boolean unbound = !location.provisioned() && spec().origin().node().isEmpty();
        return (unbound || location.released()) && hasPoolOn(node);
    }

    /** Returns whether it {@link #isUsableOn} this worker, and no instance on another one has it. */
    public boolean isAvailableOn(Resources resources, String node) {
        return isUsableOn(node)
                && users(resources).stream()
                        .flatMap(user -> user.status().stream())
                        .allMatch(status ->
                                status.node().isEmpty() || status.node().equals(node));
    }

    /** Returns whether a singleton can use the volume here once its old worker is fenced. */
    public boolean canFailOverTo(StoreView view, String node) {
        if (isShared() || !location.provisioned()) {
            return hasPoolOn(node);
        }
        return replica(view)
                .filter(replica ->
                        replica.node().equals(node) && replica.dataFrom().isPresent())
                .isPresent();
    }

    /**
     * Returns the id of the worker that keeps the replica. Replication reverses when the volume itself moves to the
     * configured worker.
     */
    public Optional<String> replicaNode() {
        return spec().replication()
                .map(VolumeSpec.Replication::node)
                .map(node -> node.equals(location.node()) ? location.previousNode() : node)
                .filter(node -> !node.isEmpty() && location.provisioned());
    }

    /** Returns whether a worker has the volume or its replica, or is to get one of them. */
    public boolean involves(String node) {
        return location.node().equals(node)
                || replicaNode().filter(node::equals).isPresent()
                || spec().replication().filter(each -> each.node().equals(node)).isPresent();
    }

    /** Returns the name of the replica, which becomes the volume's copy at the next failover. */
    public String replicaCopy() {
        return location.replicaCopy().orElse(id() + "-r" + location.failovers());
    }

    /** Returns the volume after a migration. If it continues from its replica, its old copy becomes the replica. */
    PlacedVolume migratedTo(String node, String copy) {
        VolumeStatus.Location moved = location.movedTo(node, copy);
        return at(copy.equals(replicaCopy()) ? moved.withReplicaCopy(Optional.of(location.copy())) : moved);
    }

    /** Returns the replica as its worker last reported it. */
    public Optional<VolumeStatus.Replica> replica(StoreView view) {
        return replicaNode()
                .map(node -> new VolumeStatus.Replica(node, replicaReport(view).flatMap(ObservedVolume::dataFrom)));
    }

    /** Returns what its worker last reported of it. */
    public Optional<ObservedVolume> report(StoreView view) {
        return ObservedVolume.of(view, ObservedVolume.PREFIX + id(), location.node(), location.copy());
    }

    /** Returns what it takes in its pool, without its snapshots; empty until its worker has measured that. */
    public Optional<Long> usedBytes(StoreView view) {
        return report(view).flatMap(ObservedVolume::usage).map(ObservedVolume.Usage::usedBytes);
    }

    /** Returns the space that the scheduler counts for it. */
    public long reservedBytes(StoreView view) {
        return spec().reservedBytes(
                        spec().grows()
                                ? usedBytes(view)
                                        .or(() -> space().map(VolumeSpace::usedBytes))
                                        .orElse(0L)
                                : 0);
    }

    /** Returns what a copy needs to grow as this volume does. */
    public Optional<CopiedGrowth> copiedGrowth() {
        return spec().growth()
                .map(growth -> new CopiedGrowth(
                        growth, space().map(VolumeSpace::usedBytes).orElse(0L)));
    }

    /** Returns its space as its status has it, which outlasts a move to another worker. */
    public Optional<VolumeSpace> space() {
        return resource.status().flatMap(VolumeStatus::space);
    }

    /** Returns what its replica's worker last reported. */
    public Optional<ObservedVolume> replicaReport(StoreView view) {
        return replicaNode()
                .flatMap(node -> ObservedVolume.of(view, ObservedVolume.REPLICA_PREFIX + id(), node, replicaCopy()));
    }

    /** Returns the snapshots of the current data, oldest first. */
    public List<VolumeSpec.VolumeSnapshot> snapshots() {
        return spec().snapshots().stream()
                .filter(snapshot -> snapshot.failovers() == location.failovers())
                .toList();
    }

    /** Returns those of the {@link #snapshots} that are not in the trash. */
    public List<VolumeSpec.VolumeSnapshot> liveSnapshots() {
        return snapshots().stream()
                .filter(snapshot -> snapshot.trash().isEmpty())
                .toList();
    }

    /** Plans to erase the volume, past the trash. In a shared pool, its worker must delete the data first. */
    public void delete(TransactionBuilder builder) {
        if (isShared() && !location.node().isEmpty()) {
            builder.update(resource, spec().asDeleting());
        } else {
            builder.delete(resource);
        }
    }

    PlacedVolume at(VolumeStatus.Location other) {
        return new PlacedVolume(resource, pool, other);
    }

    /**
     * Returns the instances that still have it although their service is deleted. They may be finishing their requests.
     */
    public Stream<Resource<WorkerInstanceSpec, InstanceStatus>> orphanedUsers(Resources resources) {
        return users(resources).stream()
                .filter(user -> user.spec()
                        .owner()
                        .filter(owner -> !resources.exists(CoreKinds.CLUSTER, owner.cluster()))
                        .isPresent());
    }

    /** Returns whether a virtual machine has it. */
    public boolean isDiskOfMachine(Resources resources) {
        return users(resources).stream()
                .anyMatch(user -> user.spec().options().machine().isPresent());
    }

    /** Returns the specification of this volume or of a copy, marked if its content is not a container's own. */
    public VolumeSpec markIfUntrusted(Resources resources, VolumeSpec next) {
        return isDiskOfMachine(resources) || spec().untrusted().isPresent() ? next.markedUntrusted() : next;
    }
}
