package dev.covey.simulation;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceSpec;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.json.RowCodec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreRow;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Follows the entries of the trash in true time, and notices containers that run although they are in it. For one
 * thread.
 */
final class TrashHistory {
    /** Longer than a worker with a session takes to stop a container. */
    private static final Duration STOPPED_WITHIN = Duration.ofSeconds(30);

    private final SimulatedWorld world;
    private final Map<String, Long> createdAt = new HashMap<>();

    /** The id of each instance's service. The rows of those instances are not saved in the trash. */
    private final Map<String, String> services = new HashMap<>();

    TrashHistory(SimulatedWorld world) {
        this.world = world;
    }

    /** Takes a change of the store, and tells {@code left} the id and the content of an entry that it deletes. */
    void changed(RowChange change, BiConsumer<String, TrashSpec> left) {
        if (change.key().startsWith(Key.specPrefix(CoreKinds.TRASH))) {
            createdAt.putIfAbsent(change.id(), world.scheduler().now());
            change.previous()
                    .filter(_ -> change.row().isEmpty())
                    .ifPresent(row -> left.accept(change.id(), (TrashSpec) spec(CoreKinds.TRASH, row)));
        } else if (change.key().startsWith(Key.specPrefix(GuestKinds.INSTANCE))
                && change.previous().isEmpty()) {
            change.row()
                    .flatMap(row -> ((InstanceSpec) spec(GuestKinds.INSTANCE, row)).owner())
                    .ifPresent(owner -> services.put(change.id(), owner.cluster()));
        }
    }

    private static ResourceSpec spec(Kind kind, StoreRow row) {
        return RowCodec.read(kind, row.value(), row.modRevision(), _ -> {}).spec();
    }

    /** Returns how long ago an entry was created. */
    Duration age(String entry) {
        long now = world.scheduler().now();
        return Duration.ofNanos(now - createdAt.getOrDefault(entry, now));
    }

    /** Returns the containers that have been in the trash for a while, and still run on a worker with a session. */
    List<String> running(Resources store) {
        Set<String> deleted = store.stream(CoreKinds.TRASH)
                .filter(entry -> age(entry.id()).compareTo(STOPPED_WITHIN) > 0)
                .flatMap(entry -> entry.spec().savedRows().stream())
                .filter(row -> store.view().get(row).isEmpty())
                .collect(Collectors.toSet());
        return world.machines().values().stream()
                .filter(machine ->
                        machine.agent().filter(agent -> agent.standing().live()).isPresent())
                .flatMap(machine -> machine.dock().running().stream()
                        .filter(instance -> deleted.contains(ownerRow(instance)))
                        .map(instance -> "%s runs %s, which is in the trash"
                                .formatted(machine.name(), world.names().of(GuestKinds.INSTANCE, instance))))
                .toList();
    }

    private String ownerRow(String instance) {
        String service = services.get(instance);
        return (service == null ? new Key(GuestKinds.INSTANCE, instance) : new Key(CoreKinds.CLUSTER, service))
                .specRow();
    }
}
