package dev.covey.master.elastic.clusters;

import dev.covey.master.guests.instances.AutomaticMounts;
import dev.covey.master.guests.instances.VolumeAttachments;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.DataLossRule;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks that keep a change of an elastic cluster from separating its instance and that instance's data. */
public final class StatefulClusters {
    /**
     * A cluster that is deleted, or is no longer stateful, deletes its instance. Only data outside volumes is lost with
     * that.
     */
    public static final DataLossRule DATA_LOSS = new DataLossRule(CoreKinds.CLUSTER, StatefulClusters::losses);

    /** A service needs the same confirmation for the volume of a virtual machine as a single container. */
    public static final DataLossRule UNTRUSTED_VOLUMES = new DataLossRule(
            CoreKinds.CLUSTER,
            (id, before, after) ->
                    VolumeAttachments.untrustedVolumes(before, template(before, id), template(after, id)));

    private StatefulClusters() {}

    private static Optional<WorkerInstanceSpec> template(Resources resources, String cluster) {
        return resources
                .get(CoreKinds.CLUSTER, cluster)
                .flatMap(found -> ElasticSpec.of(found.spec()))
                .flatMap(spec -> spec.member().onWorker());
    }

    private static Stream<String> losses(String cluster, Resources before, Resources after) {
        return members(before, cluster)
                .filter(_ -> isStateful(before, cluster) && !isStateful(after, cluster))
                .flatMap(member -> AutomaticMounts.lossOfUnmovedData(before, member).stream());
    }

    private static boolean isStateful(Resources resources, String cluster) {
        return resources
                .get(CoreKinds.CLUSTER, cluster)
                .flatMap(found -> ElasticSpec.of(found.spec()))
                .filter(spec -> spec.shape().keepsData())
                .isPresent();
    }

    /**
     * Refuses a template that the worker of the cluster's instance cannot run, and keeps its volumes from being
     * deleted.
     */
    static void check(Resources resources, String cluster, ElasticSpec spec, TransactionBuilder builder) {
        if (!spec.shape().keepsData()) {
            requireDeletable(resources, cluster, builder);
            return;
        }
        builder.expectUnchanged(Key.specPrefix(GuestKinds.VOLUME));
        WorkerInstanceSpec template = spec.member().onWorker().orElseThrow();
        requireNoOtherWriter(resources, cluster, template);
        members(resources, cluster).forEach(member -> {
            member.status()
                    .map(InstanceStatus::node)
                    .filter(node -> !node.isEmpty())
                    .ifPresent(node -> PlacedVolume.attachedTo(resources, template)
                            .forEach(volume -> VolumeAttachments.requireUsable(resources, volume, node)));
            // The release command would be the first to mount it, and would fill it from the image.
            FieldChecks.require(
                    spec.lifecycle().releaseCommand().isEmpty()
                            || PlacedVolume.attachedTo(resources, template).stream()
                                    .allMatch(volume -> volume.spec().holdsData()
                                            || member.spec().mounts(volume.id())),
                    "volumes",
                    "cannot get a new volume while the service has a release command. Roll it out once without the command.");
            WorkerInventory.requireRoom(resources, member, template);
        });
    }

    /** Such an instance is usually the same database, restored from a backup or about to become this cluster. */
    private static void requireNoOtherWriter(Resources resources, String cluster, WorkerInstanceSpec template) {
        Optional<WorkerInstanceSpec> before = template(resources, cluster);
        template.options().volumes().stream()
                .filter(mount -> !mount.readOnly()
                        && before.filter(old -> old.mounts(mount.volume())).isEmpty())
                .flatMap(mount -> PlacedVolume.find(resources, mount.volume()).users(resources).stream())
                .filter(user -> user.spec().owner().isEmpty() && user.spec().running())
                .findFirst()
                .ifPresent(user -> {
                    throw CommandPreconditions.conflict(
                            "in_use",
                            "Instance '%s' is running with one of these volumes. Stop or delete it first."
                                    .formatted(user.name()));
                });
    }

    /**
     * Refuses a change that deletes the cluster's instance while that migrates, or while its data moves into volumes.
     */
    static void requireDeletable(Resources resources, String cluster, TransactionBuilder builder) {
        members(resources, cluster).forEach(member -> {
            InstanceMigration.requireNone(resources, member, builder);
            AutomaticMounts.requireMoved(resources, member);
        });
    }

    /** Returns the instance of a stateful cluster, if it has one. */
    static Stream<Resource<WorkerInstanceSpec, InstanceStatus>> members(Resources resources, String cluster) {
        return resources.stream(GuestKinds.WORKER_INSTANCE)
                .filter(each -> each.spec().updatesInPlace()
                        && each.spec().owner().orElseThrow().cluster().equals(cluster));
    }
}
