package dev.covey.master.guests.volumes;

import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpace;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A volume as the API returns it.
 *
 * @param bytes Its size. Of a volume that grows by itself, that of its sparse disk at present.
 * @param grows Whether it has no size of the user's, and so grows by itself.
 * @param usedBytes What it holds, without its snapshots; absent until its worker has measured that.
 * @param maxBytes What it can reach: its size, or what its pool and its replica's pool allow. Absent like usedBytes.
 * @param pool Name of its pool; empty for the worker's data directory.
 * @param instance Id of the instance that it is attached to; empty for none.
 * @param path The mount point in a container, or / for the root disk of a virtual machine.
 * @param sharedWith Names of the other containers that mount it. Absent if there are none.
 * @param automatic True if it is mounted only because an image has a VOLUME. Otherwise absent.
 * @param holdsData Whether anything can have been written to it.
 * @param replication Absent unless it is replicated.
 * @param snapshots Oldest first.
 */
public record VolumeView(
        @FlattenedFields ResourceHeader header,
        long bytes,
        boolean grows,
        @OmittedIfEmpty Optional<Long> usedBytes,
        @OmittedIfEmpty Optional<Long> maxBytes,
        String pool,
        boolean shared,
        String instance,
        String instanceName,
        String path,
        @OmittedIfEmpty Optional<List<String>> sharedWith,
        @OmittedIfEmpty Optional<Boolean> automatic,
        boolean holdsData,
        Optional<ReplicationView> replication,
        List<SnapshotView> snapshots,
        VolumeStateView status) {

    /**
     * The standby copy of a volume.
     *
     * @param nodeName Its worker, or "(removed)".
     * @param everyMinutes The interval, rounded up.
     * @param maxDataLossMinutes The longest span of writes that a failover may lose without a confirmation.
     * @param dataFrom When its data was current; absent until the first replication is complete.
     * @param verifiedAt When all of it was last compared with the volume; absent if it never was.
     */
    public record ReplicationView(
            String nodeName,
            int everySeconds,
            int everyMinutes,
            long maxDataLossMinutes,
            Optional<Instant> dataFrom,
            Optional<Instant> verifiedAt) {}

    /** A snapshot of a volume. */
    public record SnapshotView(String name, Instant at, long bytes) {}

    /**
     * The state of a volume.
     *
     * @param generation Of the specification that its worker has applied.
     * @param failover The latest switch to its replica.
     * @param blockedBy Why a blocked volume needs a decision: oldReplica (:failover of its instance) or restore
     *     (:recover).
     */
    public record VolumeStateView(
            VolumeStatus.State state,
            String why,
            String node,
            String nodeName,
            long generation,
            Optional<VolumeStatus.Failover> failover,
            @OmittedIfEmpty Optional<VolumeObstacle> blockedBy) {}

    /** What blocks a volume. */
    public enum VolumeObstacle {
        OLD_REPLICA,
        RESTORE
    }

    /** Builds the view of a stored resource. */
    public static VolumeView of(Resource<?, ?> resource, VolumeSpec spec, ViewContext context) {
        Optional<VolumeStatus> status = resource.status().map(VolumeStatus.class::cast);
        PlacedVolume volume = PlacedVolume.of(
                context.resources(),
                new Resource<>(GuestKinds.VOLUME, resource.meta(), spec, status, resource.revision()));
        String node = volume.location().node();
        String path = context.resources().get(GuestKinds.WORKER_INSTANCE, spec.instance()).stream()
                .flatMap(instance -> instance.spec().options().volumes().stream())
                .filter(mount -> mount.volume().equals(resource.id()))
                .map(VolumeMount::path)
                .findFirst()
                .orElse("");
        List<String> others = volume.usersBeside(context.resources(), spec.instance()).stream()
                .map(Resource::name)
                .sorted()
                .toList();
        return new VolumeView(
                ResourceHeader.of(resource, context),
                spec.fixedBytes().orElse(spec.bytes()),
                spec.grows(),
                volume.space().map(VolumeSpace::usedBytes),
                volume.space().map(VolumeSpace::maxBytes),
                context.name(GuestKinds.POOL, spec.pool()),
                volume.isShared(),
                spec.instance(),
                context.name(GuestKinds.INSTANCE, spec.instance()),
                path,
                Optional.of(others).filter(names -> !names.isEmpty()),
                Optional.of(true).filter(_ -> isAutomatic(volume, context)),
                spec.holdsData(),
                spec.replication().map(replication -> replication(volume, replication, context)),
                volume.liveSnapshots().stream()
                        .map(each -> new SnapshotView(each.name(), each.at(), each.bytes()))
                        .toList(),
                new VolumeStateView(
                        status.map(VolumeStatus::state).orElse(VolumeStatus.State.PENDING),
                        status.map(VolumeStatus::why)
                                .filter(why -> !why.isEmpty())
                                .orElse(
                                        spec.isUploading()
                                                ? "Its upload is not finished. Repeat the command to go on, or delete the volume."
                                                : ""),
                        node,
                        context.name(CoreKinds.NODE, node),
                        status.map(VolumeStatus::generation).orElse(0L),
                        status.flatMap(VolumeStatus::failover),
                        status.filter(each -> each.state() == VolumeStatus.State.BLOCKED)
                                .map(_ ->
                                        volume.isUnverified(context.resources().view())
                                                ? VolumeObstacle.RESTORE
                                                : VolumeObstacle.OLD_REPLICA)));
    }

    private static boolean isAutomatic(PlacedVolume volume, ViewContext context) {
        Stream<WorkerInstanceSpec> singles = volume.users(context.resources()).stream()
                .map(Resource::spec)
                .filter(spec -> spec.owner().isEmpty());
        Stream<WorkerInstanceSpec> templates = volume.services(context.resources()).stream()
                .flatMap(service -> service.spec().definition().member().onWorker().stream());
        List<VolumeMount> mounts = Stream.concat(singles, templates)
                .flatMap(spec -> spec.options().volumes().stream())
                .filter(mount -> mount.volume().equals(volume.id()))
                .toList();
        return !mounts.isEmpty() && mounts.stream().allMatch(VolumeMount::automatic);
    }

    private static ReplicationView replication(
            PlacedVolume volume, VolumeSpec.Replication replication, ViewContext context) {
        String worker = context.name(CoreKinds.NODE, volume.replicaNode().orElse(replication.node()));
        return new ReplicationView(
                worker.isEmpty() ? "(removed)" : worker,
                replication.intervalSeconds(),
                replication.everyMinutes(),
                replication.maxLoss().toMinutes(),
                volume.resource()
                        .status()
                        .flatMap(VolumeStatus::replica)
                        .flatMap(VolumeStatus.Replica::dataFrom)
                        .filter(_ -> !worker.isEmpty()),
                volume.report(context.resources().view()).flatMap(ObservedVolume::verifiedAt));
    }
}
