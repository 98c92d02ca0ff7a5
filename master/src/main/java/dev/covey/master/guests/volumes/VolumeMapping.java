package dev.covey.master.guests.volumes;

import dev.covey.master.guests.images.ImageChecks;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.SharingGroup;
import dev.covey.master.guests.scheduler.VolumeRoom;
import dev.covey.master.platform.kinds.SettingsMapping;
import dev.covey.master.platform.kinds.SettingsWrite;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.model.guests.storage.VolumeGrowth;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;

/** Creates a volume from its settings, grows it, and changes its replication. */
final class VolumeMapping implements SettingsMapping<VolumeSpec, VolumeSettings> {
    private static final int DEFAULT_MINUTES = 15;

    @Override
    public VolumeSettings read(VolumeSpec spec, Resources resources) {
        Optional<VolumeSpec.Replication> replication = spec.replication();
        return new VolumeSettings(
                spec.fixedBytes(),
                spec.pool(),
                spec.origin().node(),
                spec.origin().image(),
                replication.map(VolumeSpec.Replication::node).orElse(""),
                replication.map(VolumeSpec.Replication::intervalSeconds),
                replication.map(VolumeSpec.Replication::everyMinutes),
                replication.flatMap(VolumeSpec.Replication::maxLossMinutes));
    }

    @Override
    public VolumeSpec create(VolumeSettings settings, SettingsWrite write) {
        Resources resources = write.resources();
        if (!settings.image().isEmpty()) {
            var image = ImageChecks.requireComplete(resources, settings.image());
            FieldChecks.that(image.spec().layout().isDisk(), "image", "a qcow2 or raw image", image.name());
        }
        Optional<PoolSpec> pool =
                resources.get(GuestKinds.POOL, settings.pool()).map(Resource::spec);
        String node = settings.node().isEmpty() ? "" : workerWith(resources, pool, settings.node());
        VolumeSpec spec = sized(settings, resources)
                .withPool(settings.pool())
                .withOrigin(new VolumeSpec.Origin(node, settings.image(), ""))
                .withHoldsData(!settings.image().isEmpty());
        VolumeRoom.require(resources, spec, node, spec.reservedBytes(0));
        var volume =
                PlacedVolume.of(resources, new Resource<>(GuestKinds.VOLUME, write.meta(), spec, Optional.empty(), 0));
        return (settings.image().isEmpty() ? spec : spec.markedUntrusted())
                .withReplication(replication(volume, settings, write));
    }

    private static VolumeSpec sized(VolumeSettings settings, Resources resources) {
        if (settings.bytes().isPresent()) {
            VolumeSpec spec = VolumeSpec.of(settings.bytes().get(), "", new VolumeSpec.Origin("", "", ""));
            return VolumeRoom.limited(resources, spec, spec.bytes());
        }
        FieldChecks.require(settings.image().isEmpty(), "bytes", "is required with an image.");
        FeatureLevel.of(resources.view()).require(3, "A volume without a size");
        return VolumeSpec.growing(0);
    }

    private static VolumeSpec resized(Resources resources, PlacedVolume volume, Optional<Long> bytes) {
        if (bytes.isPresent()) {
            return VolumeRoom.grown(resources, volume, bytes.get());
        }
        FieldChecks.require(
                !volume.isDiskOfMachine(resources) && volume.spec().untrusted().isEmpty(),
                "bytes",
                "is required, because the disk of a virtual machine does not grow by itself.");
        FeatureLevel.of(resources.view()).require(3, "A volume without a size");
        return volume.spec().withGrowth(Optional.of(VolumeGrowth.UNLIMITED));
    }

    @Override
    public VolumeSpec update(VolumeSpec old, VolumeSettings before, VolumeSettings after, SettingsWrite write) {
        PlacedVolume volume = PlacedVolume.find(write.resources(), write.meta().id());
        VolumeSpec grown = write.gives("bytes") ? resized(write.resources(), volume, after.bytes()) : old;
        VolumeSpec next = grown.withReplication(replication(volume, after, write));
        if (write.changes(volume.resource(), next)) {
            VolumeChecks.requireUploaded(volume);
            VolumeChecks.requireNotMigrating(write.resources(), volume, write.builder());
        }
        if (!next.replication().equals(old.replication())) {
            replicateOthersAlike(volume, next.replication(), write);
        }
        return next;
    }

    @Override
    public List<String> auditFacts(VolumeSpec spec, Resources resources) {
        return List.of(spec.fixedBytes().map(bytes -> bytes + " bytes").orElse("no size"));
    }

    private static Optional<VolumeSpec.Replication> replication(
            PlacedVolume volume, VolumeSettings settings, SettingsWrite write) {
        boolean namesNode = write.gives("replicateTo");
        if (settings.replicateTo().isEmpty()) {
            FieldChecks.require(
                    namesNode
                            || (settings.replicateEveryMinutes().isEmpty()
                                    && settings.replicateEverySeconds().isEmpty()
                                    && settings.maxDataLossMinutes().isEmpty()),
                    "replicateTo",
                    "is required with an interval or a limit on data loss.");
            return Optional.empty();
        }
        return Optional.of(VolumeSpec.Replication.every(
                intervalSeconds(settings, write),
                namesNode ? replicaNode(write.resources(), volume, settings.replicateTo()) : settings.replicateTo(),
                settings.maxDataLossMinutes()));
    }

    private static int intervalSeconds(VolumeSettings settings, SettingsWrite write) {
        if (!write.gives("replicateEveryMinutes")) {
            return settings.replicateEverySeconds().orElse(60 * DEFAULT_MINUTES);
        }
        FieldChecks.require(
                !write.gives("replicateEverySeconds"),
                "replicateEveryMinutes",
                "cannot be combined with an interval in seconds.");
        int minutes = settings.replicateEveryMinutes().orElse(DEFAULT_MINUTES);
        FieldChecks.range("replicateEveryMinutes", minutes, 1, VolumeSpec.Replication.MAX_MINUTES);
        return 60 * minutes;
    }

    /** The volumes of a protected instance share one replication, so a change to one applies to all. */
    private static void replicateOthersAlike(
            PlacedVolume volume, Optional<VolumeSpec.Replication> replication, SettingsWrite write) {
        Resources resources = write.resources();
        SharingGroup.around(resources, volume).stream()
                .flatMap(group -> group.members().stream())
                .filter(instance -> instance.spec().options().protect())
                .findFirst()
                .ifPresent(instance -> {
                    FieldChecks.require(
                            replication.isPresent(),
                            "replicateTo",
                            "cannot be removed while instance '%s' is protected.".formatted(instance.name()));
                    for (PlacedVolume other :
                            SharingGroup.of(resources, instance).volumes()) {
                        if (!other.id().equals(volume.id()) && !other.isShared()) {
                            Optional<String> node = write.gives("replicateTo")
                                    ? replication.map(each -> replicaNode(resources, other, each.node()))
                                    : other.spec().replication().map(VolumeSpec.Replication::node);
                            write.builder()
                                    .update(
                                            other.resource(),
                                            other.spec().withReplication(node.map(replication.orElseThrow()::to)));
                        }
                    }
                });
    }

    private static String replicaNode(Resources resources, PlacedVolume volume, String id) {
        FieldChecks.require(
                !volume.isShared(),
                "replicateTo",
                "cannot be set, because all workers of a shared pool see the volume.");
        FieldChecks.require(
                !volume.location().node().isEmpty(), "replicateTo", "cannot be set until the volume has a worker.");
        String node = workerWith(resources, volume.pool(), id);
        FieldChecks.that(
                !node.equals(volume.location().node()),
                "replicateTo",
                "a worker other than the volume's own",
                resources.find(CoreKinds.NODE, id).name());
        if (!volume.replicaNode().equals(Optional.of(node))) {
            VolumeRoom.require(resources, volume.spec(), node, volume.reservedBytes(resources.view()));
        }
        return node;
    }

    /** Returns the id of a worker; refuses one that lacks the pool. */
    static String workerWith(Resources resources, Optional<PoolSpec> pool, String name) {
        Resource<NodeSpec, NodeStatus> node = resources.find(CoreKinds.NODE, name);
        NodePurpose.INSTANCES.require("node", node);
        FieldChecks.that(
                pool.map(spec -> spec.nodes().contains(node.id())).orElse(true),
                "node",
                "a worker that has the volume's pool",
                node.name());
        return node.id();
    }
}
