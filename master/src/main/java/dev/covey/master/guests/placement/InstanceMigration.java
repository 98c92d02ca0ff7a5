package dev.covey.master.guests.placement;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Resource;
import dev.covey.model.ResourceStatus;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The latest migration of an instance, in the row {@code e/migration/ID}. Workers act on this record alone, so a
 * migration ends cleanly whichever process dies.
 *
 * @param number rises with each migration of the instance
 * @param operation id of the operation that runs it
 * @param source id of the worker that the instance leaves
 * @param target id of the worker that it moves to
 * @param copies by volume id, also of the containers that move with it
 * @param at when it reached its phase
 * @param why the reason for an abort, if the operation does not know it, or why the instance does not run on the target
 * @param ontoReplicas whether the copies on the target are the volumes' replicas
 * @param leader id of the member of a {@link SharingGroup} that switches first, with the volumes of all; empty for an
 *     instance that moves alone
 */
@StoredAt(InstanceMigration.PREFIX)
public record InstanceMigration(
        long number,
        String operation,
        String source,
        String target,
        Map<String, Copies> copies,
        Phase phase,
        Instant at,
        String why,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean ontoReplicas,
        Optional<String> leader) {

    /** The prefix of all these rows. */
    public static final String PREFIX = "e/migration/";

    /** The phases of a migration, in order. The last three end it. */
    public enum Phase {
        /** The source owns the instance and copies it. */
        COPYING,
        /** The source has stopped the instance, and the target has all of it. */
        COMMITTED,
        /** The target owns the instance. The source keeps its copy until the target has started. */
        SWITCHED,
        SUCCEEDED,
        /** The instance never ran on the target, and continues at the source. */
        ABORTED,
        /** The target was lost and fenced after the switch. The source starts the instance anew. */
        ABANDONED
    }

    /** The names of a volume's data on the two workers. They are equal in a shared pool. */
    public record Copies(String source, String target) {}

    public InstanceMigration {
        copies = Map.copyOf(copies);
    }

    /** Returns the latest migration of an instance. */
    public static Optional<InstanceMigration> of(StoreView view, String instance) {
        return view.get(PREFIX + instance).map(row -> row.decode(InstanceMigration.class));
    }

    /** Returns the migration that an instance is in now. */
    public static Optional<InstanceMigration> active(StoreView view, String instance) {
        return of(view, instance).filter(InstanceMigration::isActive);
    }

    /** Refuses a change while the instance migrates, also if a migration begins meanwhile. */
    public static void requireNone(Resources resources, Resource<?, ?> instance, TransactionBuilder builder) {
        // Once the target owns the instance, the target may stay unresponsive for ever. That must not block changes to
        // the instance.
        active(resources.view(), instance.id())
                .filter(migration -> migration.phase != Phase.SWITCHED
                        || instance.status()
                                .filter(InstanceMigration::isUnreachable)
                                .isEmpty())
                .ifPresent(migration -> {
                    String operation = resources
                            .get(CoreKinds.OPERATION, migration.operation)
                            .map(Resource::name)
                            .orElse(migration.operation);
                    throw CommandPreconditions.conflict(
                            "migrating",
                            "Cannot change instance '%s' while it is migrating. Wait, or run 'covey operation cancel %s'."
                                    .formatted(instance.name(), operation));
                });
        expectUnchanged(resources.view(), instance.id(), builder);
    }

    private static boolean isUnreachable(ResourceStatus status) {
        return status instanceof InstanceStatus instance
                && (instance.state() == InstanceStatus.State.UNREACHABLE
                        || instance.state() == InstanceStatus.State.FAILED);
    }

    /** Makes a transaction fail if the instance's migration changes first. */
    public static void expectUnchanged(StoreView view, String instance, TransactionBuilder builder) {
        builder.expect(
                PREFIX + instance,
                view.get(PREFIX + instance).map(StoreRow::modRevision).orElse(0L));
    }

    /** Stores this record, unless the stored one changes first. */
    public void write(StoreView view, String instance, TransactionBuilder builder) {
        expectUnchanged(view, instance, builder);
        builder.put(PREFIX + instance, this);
    }

    /** Returns whether both workers hold the instance. */
    public boolean isActive() {
        return phase.compareTo(Phase.SUCCEEDED) < 0;
    }

    /** Returns whether another instance decides where the volumes of the one with this id are. */
    public boolean isFollower(String instance) {
        return leader.filter(id -> !id.equals(instance)).isPresent();
    }

    /** Returns the migrations that an operation has begun and no later one has replaced, by instance id. */
    public static SortedMap<String, InstanceMigration> ofOperation(StoreView view, String operation) {
        SortedMap<String, InstanceMigration> all = new TreeMap<>();
        view.list(PREFIX).forEach(row -> all.put(row.id(), row.decode(InstanceMigration.class)));
        all.values().removeIf(migration -> !migration.operation.equals(operation));
        return all;
    }

    /** Returns the id of the worker that holds the instance without owning it. */
    public String standby() {
        return phase == Phase.SWITCHED ? source : target;
    }

    /** Returns the names of the volumes' data on one of the two workers, by volume id. */
    public Map<String, String> copiesOn(String node) {
        return copies.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        each -> node.equals(source)
                                ? each.getValue().source()
                                : each.getValue().target()));
    }

    /** Returns a copy in another phase. */
    public InstanceMigration in(Phase next, Instant now, String reason) {
        return new InstanceMigration(
                number, operation, source, target, copies, next, now, reason, ontoReplicas, leader);
    }
}
