package dev.covey.master.cluster.watch;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.TypedKind;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.json.RowCodec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreRow;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A changed row, as a {@link WatchRule} sees it.
 *
 * @param resources the current resources, which include the change
 */
public record WatchedChange(RowChange change, Resources resources) {
    /** Returns the last part of the row's key if the key starts with a prefix. */
    public Optional<String> idBelow(String prefix) {
        return change.key().startsWith(prefix) ? Optional.of(change.id()) : Optional.empty();
    }

    /** Returns the id of the resource of a kind whose specification or status has changed. */
    public Optional<String> idOf(Kind kind) {
        return idBelow(Key.specPrefix(kind)).or(() -> idBelow(Key.statusPrefix(kind)));
    }

    /** Returns the specification before the change, if the row held one of this kind. */
    public <S extends ResourceSpec> Optional<S> before(TypedKind<S, ?> kind) {
        return read(kind, change.previous()).map(old -> kind.spec().cast(old.spec()));
    }

    /** Returns the specification after the change, if the row holds one of this kind. */
    public <S extends ResourceSpec> Optional<S> after(TypedKind<S, ?> kind) {
        return read(kind, change.row()).map(now -> kind.spec().cast(now.spec()));
    }

    /** Returns the specifications before and after the change. */
    public <S extends ResourceSpec> Stream<S> specs(TypedKind<S, ?> kind) {
        return Stream.concat(before(kind).stream(), after(kind).stream());
    }

    /** Returns whether a resource of a kind was created, deleted or renamed. */
    public boolean changesNameOf(Kind kind) {
        return !read(kind, change.previous())
                .map(Resource::name)
                .equals(read(kind, change.row()).map(Resource::name));
    }

    /** Returns the key of this cluster if a resource of a kind was created or deleted, because its view counts them. */
    public Stream<Key> clusterIfCounted(Kind kind) {
        boolean counted = idBelow(Key.specPrefix(kind)).isPresent()
                && (change.row().isEmpty() || change.previous().isEmpty());
        return counted ? resources.ownCluster().map(Resource::key).stream() : Stream.empty();
    }

    /** Returns a parameter of the operation whose specification or status has changed. */
    public Optional<String> operationParameter(String name) {
        return idOf(CoreKinds.OPERATION)
                .flatMap(id -> resources.get(CoreKinds.OPERATION, id))
                .map(operation -> operation.spec().parameters().get(name));
    }

    /** Returns the key of the resource whose specification or status the row holds. */
    Optional<Key> ownKey() {
        return KindCatalog.keyOfRow(change.key());
    }

    private Optional<Resource<ResourceSpec, ResourceStatus>> read(Kind kind, Optional<StoreRow> row) {
        return row.filter(each -> each.key().startsWith(Key.specPrefix(kind))).map(each -> decode(kind, each));
    }

    static Resource<ResourceSpec, ResourceStatus> decode(Kind kind, StoreRow row) {
        return row.decodeWith(json -> RowCodec.read(kind, json, row.modRevision(), _ -> {}));
    }
}
