package dev.covey.runtime.store;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpace;
import java.util.List;
import java.util.Optional;

/** A view of the rows in a key space. */
public record KeySpaceView(KeySpace keys) implements StoreView {

    /** Keys from this one on belong to the store itself. */
    static final Bytes RESERVED = Bytes.of("~");

    /** Returns the keys of the rows under a prefix. */
    static KeyRange range(String prefix) {
        return prefix.isEmpty() ? new KeyRange(KeyRange.all().key(), RESERVED) : KeyRange.prefix(Bytes.of(prefix));
    }

    @Override
    public long revision() {
        return keys.revision();
    }

    @Override
    public long incarnation() {
        return StoreIncarnation.of(keys);
    }

    @Override
    public Optional<StoreRow> get(String key) {
        return Optional.ofNullable(keys.get(Bytes.of(key))).map(StoreRow::of);
    }

    @Override
    public List<StoreRow> list(String prefix) {
        return keys.list(range(prefix)).stream().map(StoreRow::of).toList();
    }

    @Override
    public List<String> ids(Kind kind) {
        return keys.list(range(Key.specPrefix(kind))).stream()
                .map(row -> StoreRow.id(row.key().utf8()))
                .toList();
    }

    @Override
    public long lastChange(Kind kind) {
        return keys.lastChange(kind.word());
    }

    /** The revision and nothing of what is stored. */
    @Override
    public String toString() {
        return "view at " + revision();
    }
}
