package dev.covey.master.platform.api;

import dev.covey.master.platform.api.ListSource.ListItem;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KeyValue;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Builds the views of a list from the store, as they are needed. For one thread.
 *
 * @param named tests a name before its view is built
 */
record StoredItems(ViewContext views, Kind kind, Predicate<Resource<?, ?>> scope, Predicate<String> named)
        implements ListSource {

    @Override
    public Stream<ListItem> after(Optional<String> position) {
        KeySpace keys = views.resources().view().keys();
        String prefix = kind.named() ? Key.nameRow(kind, "") : Key.specPrefix(kind);
        Bytes start = Bytes.of(prefix);
        List<KeyValue> rows = kind.named()
                ? keys.list(new KeyRange(
                        position.map(name -> Bytes.of(prefix + name + "\0")).orElse(start), start.afterPrefix()))
                : keys.list(new KeyRange(
                                start, position.map(id -> Bytes.of(prefix + id)).orElseGet(start::afterPrefix)))
                        .reversed();
        return rows.stream().flatMap(row -> at(row.key().utf8().substring(prefix.length())));
    }

    @Override
    public Stream<ListItem> at(String position) {
        if (!kind.named()) {
            return item(position, position);
        }
        return Stream.of(position)
                .filter(named)
                .flatMap(name -> views.resources().view().get(Key.nameRow(kind, name)).stream())
                .flatMap(row -> item(position, new String(row.value(), StandardCharsets.UTF_8)));
    }

    private Stream<ListItem> item(String position, String id) {
        return views.orOmit(() -> views.resources().get(new Key(kind, id)))
                .flatMap(Optional::stream)
                .filter(scope)
                .flatMap(views::ifReadable)
                .map(view -> new ListItem(position, view));
    }
}
