package dev.covey.master.guests.instances;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.instances.status.OwnDiskData;
import dev.covey.master.guests.placement.FailoverCheck;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.SharingGroup;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What an instance would lose if its worker died now.
 *
 * @param failsOver Whether it would start on another worker without an administrator.
 * @param summary What would happen, and which data would be lost, in sentences.
 * @param replicatedAt When the oldest replica of its volumes was current. Absent if none has a complete replica.
 * @param lastBackupAt When its newest backup began. Absent if the cluster has no record of one.
 */
public record ProtectionView(
        boolean failsOver, String summary, Optional<Instant> replicatedAt, Optional<Instant> lastBackupAt) {

    /** Builds the view from the present replicas and reports. */
    public static ProtectionView of(Resource<WorkerInstanceSpec, InstanceStatus> instance, Resources resources) {
        WorkerInstanceSpec spec = instance.spec();
        SharingGroup group = SharingGroup.of(resources, instance);
        List<PlacedVolume> volumes = group.volumes();
        List<VolumeStatus.Replica> replicas = new ArrayList<>();
        List<String> exposed = new ArrayList<>();
        new OwnDiskData(resources, instance)
                .describe()
                .filter(_ -> spec.kind() != InstanceClass.REPLICA)
                .ifPresent(exposed::add);
        group.beside(instance.id()).stream()
                .filter(other -> new OwnDiskData(resources, other).describe().isPresent())
                .forEach(other -> exposed.add("data of instance '%s'".formatted(other.name())));
        for (PlacedVolume volume : volumes) {
            Optional<VolumeStatus.Replica> replica = volume.replica(resources.view())
                    .filter(each -> each.dataFrom().isPresent() && resources.exists(CoreKinds.NODE, each.node()));
            replica.ifPresent(replicas::add);
            if (replica.isEmpty() && !volume.isShared()) {
                exposed.add("volume '%s'".formatted(volume.name()));
            }
        }
        var folders = new HostFolderRules(resources, spec.options().mountedFolders());
        if (!folders.folders().isEmpty()) {
            exposed.add(folders.describe() + ", whose data is not protected and is in no backup");
        }
        Optional<String> whyWait = exposed.isEmpty()
                ? whyWait(resources, spec, group, replicas).or(() -> group.whyHeld(instance.id()))
                : Optional.of("that worker has the only copy of " + String.join(", and of ", exposed));
        return new ProtectionView(
                whyWait.isEmpty(),
                whyWait.map(why -> "It waits for its worker, because %s.%s"
                                .formatted(why, nextStep(instance, group, resources)))
                        .orElseGet(() -> failover(spec, !replicas.isEmpty())),
                replicas.stream().flatMap(each -> each.dataFrom().stream()).min(Comparator.naturalOrder()),
                LastBackup.of(resources, instance.id()).map(LastBackup::at));
    }

    /** Returns what a protected instance still needs, as a sentence after a space; empty for nothing. */
    private static String nextStep(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, SharingGroup group, Resources resources) {
        List<PlacedVolume> volumes = group.volumes();
        if (!instance.spec().options().protect()) {
            return "";
        }
        if (!instance.spec().placement().node().isEmpty()) {
            return " It is also pinned to that worker. To let it fail over, make that worker only the preferred one (--prefer).";
        }
        if (volumes.isEmpty()) {
            return " To protect it, attach a volume where it keeps its data.";
        }
        if (new OwnDiskData(resources, instance).describe().isPresent()) {
            return " To move its data into its volumes, restart it.";
        }
        for (var other : group.beside(instance.id())) {
            boolean exposed = new OwnDiskData(resources, other).describe().isPresent();
            if (exposed || other.spec().kind() != InstanceClass.SINGLETON) {
                return other.spec().options().protect()
                        ? " To move that data into volumes, start or restart '%s'.".formatted(other.name())
                        : " Protect '%s' too.".formatted(other.name());
            }
        }
        if (volumes.stream()
                .anyMatch(volume -> !volume.isShared()
                        && volume.replicaNode()
                                .filter(node -> resources.exists(CoreKinds.NODE, node))
                                .isEmpty())) {
            return " Covey replicates it as soon as it runs and another worker can take it.";
        }
        return volumes.stream()
                .flatMap(volume -> volume.replica(resources.view()).stream())
                .filter(replica -> replica.dataFrom().isEmpty())
                .findFirst()
                .flatMap(replica -> resources.get(CoreKinds.NODE, replica.node()))
                .map(node -> node.status().filter(NodeStatus::hasCurrentReports).isPresent()
                        ? " Its first replication is not complete yet."
                        : " Its replication waits for worker '%s', which is not responding.".formatted(node.name()))
                .orElse("");
    }

    private static Optional<String> whyWait(
            Resources resources, WorkerInstanceSpec spec, SharingGroup group, List<VolumeStatus.Replica> replicas) {
        if (!spec.kind().moves() || !spec.placement().node().isEmpty()) {
            return Optional.of(spec.kind().moves() ? "it is pinned" : "its class is keep");
        }
        if (!group.shouldRun()) {
            return Optional.of("it is stopped");
        }
        if (replicas.stream().map(VolumeStatus.Replica::node).distinct().count() > 1) {
            return Optional.of("its replicas are on different workers");
        }
        if (FailoverCheck.hasSeveralMoments(resources, group)) {
            return Optional.of("its volumes would continue from different moments");
        }
        if (replicas.stream()
                .anyMatch(each ->
                        resources.require(CoreKinds.NODE, each.node()).spec().availability()
                                != NodeSpec.Availability.ACTIVE)) {
            return Optional.of("its replicas' worker is out of service");
        }
        if (!InstanceShape.isMachine(resources, spec)
                && replicas.stream()
                        .flatMap(each -> ObservedNode.of(resources.view(), each.node()).capacity().stream())
                        .anyMatch(capacity -> !capacity.containers())) {
            return Optional.of("its replicas' worker has no working container engine");
        }
        return group.volumes().stream()
                .filter(volume -> volume.resource()
                        .status()
                        .filter(status -> !status.lacksOnlySpace())
                        .map(VolumeStatus::state)
                        .filter(state -> state == VolumeStatus.State.DEGRADED || state == VolumeStatus.State.BLOCKED)
                        .isPresent())
                .map(volume -> "the replica of volume '%s' is not usable".formatted(volume.name()))
                .findFirst();
    }

    private static String failover(WorkerInstanceSpec spec, boolean replicated) {
        if (spec.options().volumes().isEmpty()) {
            return "It starts on another worker with a new disk.";
        }
        String volumes = replicated
                ? "It starts on its replicas' worker, without the writes since the last replication."
                : "It starts on another worker with the same volumes.";
        return spec.options().rootVolume().isPresent() ? volumes : volumes + " Its files outside volumes stay behind.";
    }
}
