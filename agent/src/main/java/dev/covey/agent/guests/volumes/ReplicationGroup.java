package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.TransferEndpoint;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The volumes that are replicated together: from one snapshot, and as one update. A database with its data on one
 * volume and its log on another cannot start from two moments.
 *
 * @param volumes at least one, all with the same target; a virtual machine's root disk comes first
 */
public record ReplicationGroup(List<VolumeItem> volumes) {

    public ReplicationGroup {
        volumes = List.copyOf(volumes);
    }

    /** Returns a worker's groups. An instance joins its volumes, and so do containers that share one of them. */
    public static List<ReplicationGroup> all(DesiredState desired) {
        DesiredState.Section section = desired.withPrefixes(VolumeReconciler.PREFIX, InstanceReconciler.PREFIX);
        List<VolumeItem> mounts = new ArrayList<>();
        Map<String, Set<String>> joined = new HashMap<>();
        for (Item item : section.items().values()) {
            Set<String> together = new TreeSet<>();
            for (VolumeItem mount : item.getInstance().getVolumesList()) {
                mounts.add(mount);
                together.addAll(joined.getOrDefault(mount.getId(), Set.of(mount.getId())));
            }
            together.forEach(id -> joined.put(id, together));
        }
        Set<String> roots = mounts.stream()
                .filter(mount -> mount.getPath().equals(VolumeMount.ROOT))
                .map(VolumeItem::getId)
                .collect(Collectors.toSet());

        Map<List<Object>, List<VolumeItem>> groups = new LinkedHashMap<>();
        section.items().values().stream()
                .map(Item::getVolume)
                .filter(VolumeItem::hasReplication)
                .sorted(Comparator.comparing((VolumeItem volume) -> !roots.contains(volume.getId()))
                        .thenComparing(VolumeItem::getId))
                .forEach(volume -> groups.computeIfAbsent(
                                List.of(
                                        joined.getOrDefault(volume.getId(), Set.of(volume.getId())),
                                        volume.getReplication().getTarget().getNode()),
                                _ -> new ArrayList<>())
                        .add(volume));
        return groups.values().stream().map(ReplicationGroup::new).toList();
    }

    /** Returns the worker that keeps the replicas. */
    public TransferEndpoint target() {
        return volumes.getFirst().getReplication().getTarget();
    }

    /** Returns the shortest interval that any of the volumes asks for. */
    public Duration interval() {
        return Duration.ofSeconds(volumes.stream()
                .mapToInt(volume -> volume.getReplication().getIntervalSeconds())
                .min()
                .orElseThrow());
    }

    /** Returns the names of the volumes' copies on this worker. */
    public List<String> copies() {
        return volumes.stream().map(VolumeItem::getCopy).toList();
    }

    /** Returns whether nothing was written to the volumes since their last replication. It runs no program. */
    boolean isUnchanged(VolumeStore store, long now) throws IOException {
        for (VolumeItem volume : volumes) {
            if (store.changes(volume).isUnchanged()) {
                store.flush(volume, now);
            }
            if (!store.changes(volume).isUnchanged()) {
                return false;
            }
        }
        return true;
    }

    List<String> ids() {
        return volumes.stream().map(VolumeItem::getId).toList();
    }

    List<String> names() {
        return volumes.stream().map(VolumeItem::getName).toList();
    }
}
