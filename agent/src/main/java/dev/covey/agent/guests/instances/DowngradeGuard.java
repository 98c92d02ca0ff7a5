package dev.covey.agent.guests.instances;

import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.VolumeItem;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps a restored cluster from putting the version of its backup onto a stateful member's newer data. A database may
 * have converted its files since, and an older program can damage them. The member runs what it had until somebody
 * deploys a version. Used for one step of the reconciler.
 */
final class DowngradeGuard {
    private static final String WHY =
            "The cluster was restored from an older backup. The instance keeps its newer version until you deploy one.";

    private final Set<String> kept = new HashSet<>();

    /** Replaces each assignment that would be a downgrade. The instances are by their ids. */
    DowngradeGuard(InstanceEngine engine, Map<String, InstanceItem> instances) throws InstanceException {
        for (Map.Entry<String, InstanceItem> each : instances.entrySet()) {
            Optional<InstanceItem> newer = engine.newerVersion(each.getValue());
            if (newer.isPresent()) {
                kept.add(each.getKey());
                each.setValue(merged(newer.get(), each.getValue()));
            }
        }
    }

    /** The masters still start and stop it. They know it by their own number, and follow its health under that. */
    private static InstanceItem merged(InstanceItem newer, InstanceItem assigned) {
        InstanceItem.Builder item = newer.toBuilder()
                .setGeneration(assigned.getGeneration())
                .setVersion(assigned.getVersion())
                .setRunning(assigned.getRunning())
                .setNeedsExistingDisk(assigned.getNeedsExistingDisk())
                .clearMigration()
                .clearVolumes();
        if (assigned.hasMigration()) {
            item.setMigration(assigned.getMigration());
        }
        for (VolumeItem mounted : newer.getVolumesList()) {
            item.addVolumes(assigned.getVolumesList().stream()
                    .filter(volume -> volume.getId().equals(mounted.getId()))
                    .findFirst()
                    .map(volume -> volume.toBuilder()
                            .setPath(mounted.getPath())
                            .setReadOnly(mounted.getReadOnly())
                            .build())
                    .orElse(mounted));
        }
        return item.build();
    }

    /** Tells users about an instance that keeps its version, unless its status has something more urgent to say. */
    ItemStatus explain(String instance, ItemStatus status) {
        return kept.contains(instance) && status.getWhy().isEmpty()
                ? status.toBuilder().setWhy(WHY).build()
                : status;
    }
}
