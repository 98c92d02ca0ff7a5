package dev.covey.master.platform.trash;

import dev.covey.master.platform.version.RecoveryRecord;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.Type;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.json.RowCodec;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rows that belong to entries of the trash. The copy of a row is {@code trash/KEY/ENTRY}, in the format of the
 * original. For a row that stays where it is, that copy is empty.
 */
public final class TrashRows {
    /** The prefix of all copies. */
    public static final String PREFIX = "trash/";

    private TrashRows() {}

    static String copy(String row, String entry) {
        return PREFIX + row + "/" + entry;
    }

    /** Returns whether an entry has saved or left the row with this key. */
    public static boolean holds(StoreView view, String row) {
        return !view.list(copy(row, "")).isEmpty();
    }

    /** Returns the resources of a kind that any entry has saved. Throws if one is unreadable. */
    public static <S extends ResourceSpec> Stream<S> allSaved(StoreView view, Type<S, ?> type) {
        return view.list(PREFIX + Key.specPrefix(type.kind())).stream()
                .map(row -> RowCodec.read(type.kind(), row.value(), 0, _ -> {}).spec())
                .filter(type.spec()::isInstance)
                .map(type.spec()::cast);
    }

    /** Returns the entries that have saved a resource of a kind, without reading the others. */
    public static Stream<Resource<TrashSpec, NoStatus>> entriesWith(Resources resources, Kind kind) {
        return entriesBelow(resources, PREFIX + Key.specPrefix(kind));
    }

    /** Returns the entries that have saved one resource. */
    public static Stream<Resource<TrashSpec, NoStatus>> entriesWith(Resources resources, Key key) {
        return entriesBelow(resources, copy(key.specRow(), ""));
    }

    private static Stream<Resource<TrashSpec, NoStatus>> entriesBelow(Resources resources, String prefix) {
        return resources.view().list(prefix).stream()
                .map(row -> row.key().substring(row.key().lastIndexOf('/') + 1))
                .distinct()
                .flatMap(id -> resources.get(CoreKinds.TRASH, id).stream());
    }

    /** Returns the entry of a deleted resource. */
    public static Optional<Resource<TrashSpec, NoStatus>> entryOf(Resources resources, Kind kind, String id) {
        return entriesWith(resources, new Key(kind, id))
                .filter(entry ->
                        entry.spec().subjectId().equals(id) && entry.spec().cause() == TrashSpec.TrashCause.DELETED)
                .findFirst();
    }

    /** Returns the resources of a type that an entry has saved, without their statuses. */
    public static <S extends ResourceSpec, T extends ResourceStatus> List<Resource<S, T>> saved(
            StoreView view, Resource<TrashSpec, NoStatus> entry, Type<S, T> type) {
        return entry.spec().savedRows().stream()
                .filter(row -> row.startsWith(Key.specPrefix(type.kind())))
                .flatMap(row -> view.get(copy(row, entry.id())).stream())
                .map(row -> RowCodec.read(type.kind(), row.value(), 0, _ -> {}))
                .filter(found -> type.spec().isInstance(found.spec()))
                .map(found -> new Resource<S, T>(
                        type.kind(), found.meta(), type.spec().cast(found.spec()), Optional.empty(), 0))
                .toList();
    }

    /**
     * Returns when Covey empties an entry; empty if it waits for a user. A restore of the cluster starts the time
     * again, because the entry's data may have been taken out and used after the backup.
     */
    public static Optional<Instant> expiry(Resources resources, Resource<TrashSpec, NoStatus> entry) {
        boolean awaits = entry.spec().awaits().stream()
                .flatMap(key -> KindCatalog.parseKey(key).stream())
                .anyMatch(key -> resources.exists(key.kind(), key.id()));
        return Stream.concat(
                        Stream.of(entry.meta().createdAt()),
                        RecoveryRecord.all(resources.view()).stream().map(RecoveryRecord::at))
                .max(Instant::compareTo)
                .map(since -> since.plus(TrashSpec.KEPT_FOR))
                .filter(_ -> entry.spec().cause().isRequested() && !awaits);
    }

    /** Plans to empty an entry, which cannot be undone. */
    public static void empty(TransactionBuilder builder, Resource<TrashSpec, NoStatus> entry) {
        close(builder, entry);
        entry.spec().leftRows().forEach(builder::delete);
    }

    /** Plans to delete an entry whose content is in use again. */
    public static void close(TransactionBuilder builder, Resource<TrashSpec, NoStatus> entry) {
        builder.delete(entry);
        Stream.concat(entry.spec().savedRows().stream(), entry.spec().leftRows().stream())
                .forEach(row -> builder.delete(copy(row, entry.id())));
    }

    /** Returns whether a transaction has room to empty this entry too. An entry alone always fits. */
    public static boolean fits(TransactionBuilder builder, TrashSpec entry) {
        return builder.isEmpty()
                || builder.changes().size()
                                + entry.savedRows().size()
                                + 2 * entry.leftRows().size()
                        < StoreTransaction.MAX_CHANGES / 4;
    }

    /**
     * Returns the outputs of a controller that empties entries, given the prefixes of the rows that those may have
     * left.
     */
    public static Set<ControllerOutput> outputs(List<String> leftRows) {
        return Stream.concat(Stream.of(Key.specPrefix(CoreKinds.TRASH), PREFIX), leftRows.stream())
                .map(prefix -> new ControllerOutput(prefix, false, false))
                .collect(Collectors.toSet());
    }
}
