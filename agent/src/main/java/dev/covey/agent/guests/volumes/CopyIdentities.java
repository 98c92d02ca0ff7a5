package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.MigrationItem;
import dev.covey.wire.v1.VolumeCopies;
import dev.covey.wire.v1.VolumeCopy;
import dev.covey.wire.v1.VolumeItem;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what a worker records about each copy of a volume: which volume it is, and how new it is. A cluster that was
 * restored from a backup reads these records to find the newest copy, so an older assignment must never overwrite a
 * record.
 */
public final class CopyIdentities {

    private CopyIdentities() {}

    /** Returns what the assignments say about each copy in this worker's own pools, by the copy's name. */
    public static Map<String, VolumeCopy> assigned(DesiredState.Section section) {
        Map<String, VolumeCopy> all = new TreeMap<>();
        for (Item item : section.items().values()) {
            if (item.getKey().startsWith(InstanceReconciler.HELD_PREFIX)) {
                // A copy that a migration fills is no better than an empty replica until the switch.
                item.getInstance().getVolumesList().stream()
                        .filter(volume -> volume.getCreate() && isRecorded(volume))
                        .forEach(volume -> all.putIfAbsent(
                                volume.getCopy(), identity(volume).build()));
            } else if (item.hasVolume() && isRecorded(item.getVolume())) {
                VolumeItem volume = item.getVolume();
                all.put(
                        volume.getCopy(),
                        volume.getPrimaryNode().isEmpty()
                                ? primary(volume, section)
                                : identity(volume).build());
            }
        }
        return all;
    }

    /** Returns the copies that a worker may delete once they are no longer assigned. One on hold may be the newest. */
    public static Set<String> confirmed(Collection<VolumeItem> assigned) {
        return assigned.stream()
                .filter(volume -> volume.getHold().isEmpty())
                .map(VolumeItem::getCopy)
                .collect(Collectors.toSet());
    }

    /** An assignment that is on hold may be older than the record. */
    private static boolean isRecorded(VolumeItem volume) {
        return !volume.getEphemeral()
                && !VolumeStore.isShared(volume)
                && volume.getHold().isEmpty();
    }

    private static VolumeCopy.Builder identity(VolumeItem volume) {
        return VolumeCopy.newBuilder()
                .setCopy(volume.getCopy())
                .setVolume(volume.getId())
                .setName(volume.getName())
                .setMoves(volume.getMoves())
                .setFailovers(volume.getFailovers())
                .setSize(volume.getSize());
    }

    private static VolumeCopy primary(VolumeItem volume, DesiredState.Section section) {
        MigrationItem migration = section.items()
                .getOrDefault(InstanceReconciler.PREFIX + volume.getInstance(), Item.getDefaultInstance())
                .getInstance()
                .getMigration();
        String target = migration.getPhase() == MigrationItem.Phase.COPYING
                ? migration.getTarget().getNode()
                : "";
        return identity(volume)
                .setRole(VolumeCopy.Role.PRIMARY)
                .addAllSuccessors(Stream.of(volume.getReplication().getTarget().getNode(), target)
                        .filter(node -> !node.isEmpty())
                        .distinct()
                        .toList())
                .build();
    }

    /**
     * Returns a copy's record after an assignment. Its first entry says what the copy is now. After a failover the lost
     * worker's copy becomes a volume of its own, and a second entry then says which volume it was.
     */
    public static VolumeCopies updated(VolumeCopies old, VolumeCopy assigned) {
        if (old.getCopiesCount() == 0) {
            return VolumeCopies.newBuilder().addCopies(assigned).build();
        }
        VolumeCopy before = old.getCopies(0);
        boolean sameVolume = before.getVolume().equals(assigned.getVolume());
        boolean demotes = before.getRole() == VolumeCopy.Role.PRIMARY && assigned.getRole() == VolumeCopy.Role.REPLICA;
        // A migration leaves a copy behind that has no writes of its own. A failover does not.
        boolean migrated = sameVolume
                && assigned.getMoves() > before.getMoves()
                && assigned.getFailovers() == before.getFailovers();
        if ((demotes && !migrated) || (sameVolume && assigned.getMoves() < before.getMoves())) {
            return old;
        }
        VolumeCopy next =
                assigned.toBuilder().setDataMillis(before.getDataMillis()).build();
        if (demotes) {
            return VolumeCopies.newBuilder().addCopies(next).build();
        }
        return sameVolume
                ? old.toBuilder().setCopies(0, next).build()
                : VolumeCopies.newBuilder()
                        .addCopies(next)
                        .addCopies(before.toBuilder().setRole(VolumeCopy.Role.SUPERSEDED))
                        .build();
    }

    /** Returns a copy's record with another time of its data, in milliseconds of cluster time; 0 for no data. */
    public static VolumeCopies dated(VolumeCopies old, long millis) {
        return old.getCopiesCount() == 0
                ? old
                : old.toBuilder()
                        .setCopies(0, old.getCopies(0).toBuilder().setDataMillis(millis))
                        .build();
    }

    /** Describes a copy for people, from the first entry of its record. */
    static String describe(VolumeCopy copy) {
        return "%s (%s '%s'%s)"
                .formatted(
                        copy.getCopy(),
                        copy.getRole() == VolumeCopy.Role.REPLICA ? "a replica of volume" : "volume",
                        copy.getName(),
                        copy.getDataMillis() == 0
                                ? ""
                                : ", data of "
                                        + Instant.ofEpochMilli(copy.getDataMillis())
                                                .truncatedTo(ChronoUnit.SECONDS));
    }
}
