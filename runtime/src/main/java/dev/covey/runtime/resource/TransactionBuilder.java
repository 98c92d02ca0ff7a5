package dev.covey.runtime.resource;

import dev.covey.model.DisplayNames;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.AuditSpec;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.json.Json;
import dev.covey.model.json.RowCodec;
import dev.covey.model.json.StoredJson;
import dev.covey.runtime.store.CommitCondition;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Builds a store transaction for a command or controller, adding preconditions that guard each resource change against
 * concurrent writes. Single-use and not thread-safe.
 */
public final class TransactionBuilder {

    /** The prefix of the rows that {@link #nextNumber} counts in. */
    public static final String COUNTERS = "x/number/";

    /** A normalized name that the transaction needs to be free. */
    public record ClaimedName(Kind kind, String name) {}

    private final List<ClaimedName> names = new ArrayList<>();
    private final StoreView view;
    private final List<CommitCondition> conditions = new ArrayList<>();
    private final List<RowMutation> changes = new ArrayList<>();

    /** Creates a builder whose preconditions are based on the view. */
    public TransactionBuilder(StoreView view) {
        this.view = view;
    }

    /** Creates a resource; its id and its name must be free. */
    public TransactionBuilder create(ResourceMeta meta, ResourceSpec spec) {
        Kind kind = KindCatalog.of(spec);
        Key key = new Key(kind, meta.id());
        expectAbsent(key.specRow());
        put(key.specRow(), RowCodec.spec(meta, spec, Optional.empty()));
        if (kind.named()) {
            takeName(kind, meta);
        }
        return this;
    }

    /** Replaces a resource's metadata and spec, provided that it is unchanged since it was read. */
    public TransactionBuilder update(Resource<?, ?> old, ResourceMeta meta, ResourceSpec spec) {
        Key key = old.key();
        expect(key.specRow(), old.revision());
        Optional<byte[]> row = view.get(key.specRow()).map(StoreRow::value);
        put(key.specRow(), RowCodec.spec(meta, spec, row));
        if (key.kind().named() && !old.name().equals(meta.name())) {
            delete(Key.nameRow(key.kind(), old.name()));
            takeName(key.kind(), meta);
        }
        return this;
    }

    /** Replaces the specification and raises the generation. */
    public TransactionBuilder update(Resource<?, ?> old, ResourceSpec spec) {
        return update(old, old.meta().next(), spec);
    }

    /** Deletes a resource with its status and name, provided that it is unchanged since it was read. */
    public TransactionBuilder delete(Resource<?, ?> old) {
        Key key = old.key();
        expect(key.specRow(), old.revision());
        delete(key.specRow());
        // Its first status may come after the view was taken.
        if (key.kind().statusType() != NoStatus.class) {
            delete(key.statusRow());
        }
        if (key.kind().named()) {
            delete(Key.nameRow(key.kind(), old.name()));
        }
        return this;
    }

    /** Writes a status if it differs from what is there; the resource must still exist. */
    public TransactionBuilder status(Key key, ResourceStatus status) {
        Optional<StoreRow> row = view.get(key.statusRow());
        byte[] content =
                row.map(old -> StoredJson.replacing(old.value(), status)).orElseGet(() -> StoredJson.bytes(status));
        if (row.isPresent() && Arrays.equals(row.get().value(), content)) {
            return this;
        }
        view.get(key.specRow()).ifPresent(spec -> expect(key.specRow(), spec.modRevision()));
        expect(key.statusRow(), row.map(StoreRow::modRevision).orElse(0L));
        return put(key.statusRow(), content);
    }

    /** Adds an audit log entry. */
    public TransactionBuilder audit(String id, Instant at, AuditSpec line) {
        return create(ResourceMeta.first(id, id, at), line);
    }

    /** Adds an event. */
    public TransactionBuilder event(String id, Instant at, EventSpec event) {
        return create(ResourceMeta.first(id, id, at), event);
    }

    /** The row must still have this modification revision; 0 for absent. */
    public TransactionBuilder expect(String row, long modRevision) {
        conditions.add(new CommitCondition.RowAt(row, modRevision));
        return this;
    }

    /** The row must not exist. */
    public TransactionBuilder expectAbsent(String row) {
        return expect(row, 0);
    }

    /** Requires that no row under the prefix was created, changed or deleted since the view. */
    public TransactionBuilder expectUnchanged(String prefix) {
        conditions.add(new CommitCondition.PrefixUnchanged(prefix, view.revision()));
        return this;
    }

    /** Puts a row that holds a stored record. */
    public TransactionBuilder put(String row, Record content) {
        return put(new RowMutation.Put(row, content));
    }

    /** Puts a row of plain bytes, such as an id or a number. */
    public TransactionBuilder put(String row, byte[] value) {
        changes.add(new RowMutation.Put(row, value));
        return this;
    }

    /** Puts a plain row. */
    public TransactionBuilder put(RowMutation.Put row) {
        changes.add(row);
        return this;
    }

    /** Deletes a plain row. */
    public TransactionBuilder delete(String row) {
        changes.add(new RowMutation.Delete(row));
        return this;
    }

    /**
     * Raises a counter, which starts at 0, and returns its new value. Call it once for a counter.
     *
     * @param step at least 1
     */
    public long nextNumber(String counter, long step) {
        String key = COUNTERS + counter;
        Optional<StoreRow> row = view.get(key);
        long last = row.map(StoreRow::decodeNumber).orElse(0L);
        expect(key, row.map(StoreRow::modRevision).orElse(0L));
        put(key, Json.utf8(Long.toString(last + step)));
        return last + step;
    }

    /** Returns the names that new and renamed resources take. */
    public List<ClaimedName> claimedNames() {
        return List.copyOf(names);
    }

    /** Adds the conditions and changes of other transactions. */
    public TransactionBuilder addAll(Collection<CommitCondition> moreConditions, Collection<RowMutation> moreChanges) {
        conditions.addAll(moreConditions);
        changes.addAll(moreChanges);
        return this;
    }

    /** True if there is nothing to do. */
    public boolean isEmpty() {
        return changes.isEmpty();
    }

    /** Returns the preconditions. */
    public List<CommitCondition> conditions() {
        return List.copyOf(conditions);
    }

    /** Returns the changes. */
    public List<RowMutation> changes() {
        return List.copyOf(changes);
    }

    private void takeName(Kind kind, ResourceMeta meta) {
        String row = Key.nameRow(kind, meta.name());
        names.add(new ClaimedName(kind, DisplayNames.normalized(meta.name())));
        expectAbsent(row);
        put(row, Json.utf8(meta.id()));
    }
}
