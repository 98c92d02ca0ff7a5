package dev.covey.master.platform.command;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyEvent;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the resource that an earlier attempt of a repeated request wrote. */
final class RepeatedRequestLookup {

    private RepeatedRequestLookup() {}

    static CommandResult done(StoreView view, Kind kind, long revision) {
        KeySpace keys = view.keys();
        KeyRange specs = KeyRange.prefix(Bytes.of(Key.specPrefix(kind)));
        Optional<Key> subject = keys.list(specs).stream()
                .filter(kv -> kv.createRevision() == revision)
                .findFirst()
                .or(() -> written(keys, specs, revision))
                .map(kv -> new Key(kind, StoreRow.of(kv).id()));
        return new CommandResult(subject, revision, Optional.empty(), true);
    }

    private static Optional<KeyValue> written(KeySpace keys, KeyRange specs, long revision) {
        Stream<KeyValue> versions = revision <= keys.floor()
                ? keys.list(specs).stream()
                : keys.commitsAfter(revision - 1, specs, 1).stream()
                        .flatMap(commit -> commit.events().stream())
                        .filter(event -> event.kind() == KeyEvent.Kind.PUT)
                        .map(KeyEvent::current);
        return versions.filter(kv -> kv.modRevision() == revision).findFirst();
    }
}
