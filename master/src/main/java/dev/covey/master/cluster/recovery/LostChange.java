package dev.covey.master.cluster.recovery;

import dev.covey.master.cluster.files.ConfigTree;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.AuditSpec;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.files.ConfigEntry;
import dev.covey.model.json.RowCodec;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyEvent;
import dev.covey.runtime.keyspace.KeySpaceCommit;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.store.StoreRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A write that a forced recovery lost, because only excluded masters had it.
 *
 * @param what created, changed or deleted
 * @param kind such as {@code route}
 * @param by who made the change; empty if no name was recorded
 */
public record LostChange(
        long revision, String what, String kind, String id, String name, Optional<Instant> at, String by) {

    private static final Set<Kind> NOT_SHOWN = Set.of(CoreKinds.EVENT, CoreKinds.AUDIT, CoreKinds.SESSION);

    /** Extracts the changes to user-visible resources from commits. */
    public static List<LostChange> of(List<KeySpaceCommit> commits) {
        List<LostChange> changes = new ArrayList<>();
        for (KeySpaceCommit commit : commits) {
            Optional<Resource<ResourceSpec, ResourceStatus>> audit = commit.events().stream()
                    .flatMap(event -> resource(event.current(), CoreKinds.AUDIT).stream())
                    .findFirst();
            for (KeyEvent event : commit.events()) {
                change(event, audit).or(() -> configFile(event)).ifPresent(changes::add);
            }
        }
        return changes;
    }

    private static Optional<LostChange> change(KeyEvent event, Optional<Resource<ResourceSpec, ResourceStatus>> audit) {
        Optional<Kind> kind = kind(event.key()).filter(k -> !NOT_SHOWN.contains(k));
        if (kind.isEmpty()) {
            return Optional.empty();
        }
        boolean deleted = event.kind() == KeyEvent.Kind.DELETE;
        @Nullable KeyValue lastKnown = deleted ? event.previous() : event.current();
        String name = Optional.ofNullable(lastKnown)
                .flatMap(value -> resource(value, kind.get()))
                .map(Resource::name)
                .orElse("");
        String key = event.key().utf8();
        return Optional.of(new LostChange(
                event.current().modRevision(),
                what(event),
                kind.get().word(),
                key.substring(key.lastIndexOf('/') + 1),
                name,
                audit.map(line -> line.meta().createdAt()),
                audit.map(line -> ((AuditSpec) line.spec()).actor()).orElse("")));
    }

    private static Optional<LostChange> configFile(KeyEvent event) {
        String key = event.key().utf8();
        if (!key.startsWith(ConfigTree.ENTRIES)) {
            return Optional.empty();
        }
        String path = key.substring(ConfigTree.ENTRIES.length());
        Optional<ConfigEntry.Author> author = event.kind() == KeyEvent.Kind.DELETE
                ? Optional.empty()
                : Optional.of(
                        StoreRow.of(event.current()).decode(ConfigEntry.class).author());
        return Optional.of(new LostChange(
                event.current().modRevision(),
                what(event),
                "file",
                path,
                path,
                author.map(ConfigEntry.Author::at),
                author.map(ConfigEntry.Author::actor).orElse("")));
    }

    private static String what(KeyEvent event) {
        if (event.kind() == KeyEvent.Kind.DELETE) {
            return "deleted";
        }
        return event.current().version() == 1 ? "created" : "changed";
    }

    private static Optional<Kind> kind(Bytes key) {
        String text = key.utf8();
        return KindCatalog.ALL.stream()
                .filter(kind -> text.startsWith(Key.specPrefix(kind)))
                .findFirst();
    }

    /** Decodes a row; empty if it is of another kind or unreadable by this version. */
    private static Optional<Resource<ResourceSpec, ResourceStatus>> resource(KeyValue row, Kind kind) {
        if (row.value().isEmpty() || !row.key().utf8().startsWith(Key.specPrefix(kind))) {
            return Optional.empty();
        }
        try {
            return Optional.of(RowCodec.read(kind, row.value().shared(), row.modRevision(), _ -> {}));
        } catch (ProblemException e) {
            return Optional.empty();
        }
    }
}
