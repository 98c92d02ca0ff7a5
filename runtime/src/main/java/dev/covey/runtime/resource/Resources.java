package dev.covey.runtime.resource;

import dev.covey.model.DisplayNames;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceLookup;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.Type;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.ExposureSettings;
import dev.covey.model.cluster.FailoverSettings;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.UnreadableRowException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads typed resources from a snapshot of the store. Immutable and thread-safe.
 *
 * <p>A resource whose rows cannot be decoded still exists. Lists leave it out, and asking for it throws
 * {@link UnreadableRowException}.
 */
public final class Resources implements ResourceLookup {

    private final StoreView view;
    private final ResourceCache cache;
    private final BiConsumer<Kind, UnreadableRowException> incompleteLists;

    /** Reads a view without a shared cache of decoded rows. */
    public Resources(StoreView view) {
        this(view, new ResourceCache());
    }

    /** Reads a view; rows decoded before are taken from the cache. */
    public Resources(StoreView view, ResourceCache cache) {
        this(view, cache, (_, _) -> {});
    }

    private Resources(StoreView view, ResourceCache cache, BiConsumer<Kind, UnreadableRowException> incompleteLists) {
        this.view = view;
        this.cache = cache;
        this.incompleteLists = incompleteLists;
    }

    /** Reads another view of the same store with the same cache. */
    public Resources at(StoreView other) {
        return new Resources(other, cache, incompleteLists);
    }

    /** Returns a reader whose lists throw rather than leave out a resource. Use it to act on what is absent. */
    public Resources complete() {
        return onIncompleteList((_, fault) -> {
            throw fault;
        });
    }

    Resources onIncompleteList(BiConsumer<Kind, UnreadableRowException> listener) {
        return new Resources(view, cache, incompleteLists.andThen(listener));
    }

    /** Returns what the readers of this store have found wrong with its rows. */
    public RowFaults faults() {
        return cache.faults();
    }

    /** Returns a resource, and like a list takes an unreadable one for absent. Never use it to decide on a change. */
    public <S extends ResourceSpec, T extends ResourceStatus> Optional<Resource<S, T>> getIfReadable(
            Type<S, T> type, String id) {
        try {
            return get(type, id);
        } catch (UnreadableRowException e) {
            incompleteLists.accept(type.kind(), e);
            return Optional.empty();
        }
    }

    /** Returns a resource's name even if its rows are unreadable. It searches all names of the kind. */
    public Optional<String> indexedName(Key key) {
        String prefix = Key.nameRow(key.kind(), "");
        byte[] id = key.id().getBytes(StandardCharsets.UTF_8);
        return view.list(prefix).stream()
                .filter(entry -> Arrays.equals(entry.value(), id))
                .map(entry -> entry.key().substring(prefix.length()))
                .findFirst();
    }

    /** Returns the name of a resource, readable or not; empty if the id is empty or unknown. */
    public String nameOf(Type<?, ?> type, String id) {
        try {
            return id.isEmpty() ? "" : get(type, id).map(Resource::name).orElse("");
        } catch (UnreadableRowException e) {
            return indexedName(new Key(type.kind(), id)).orElse("");
        }
    }

    /** Returns whether a resource exists, readable or not. */
    public boolean exists(Kind kind, String id) {
        return view.get(new Key(kind, id).specRow()).isPresent();
    }

    /** Returns the underlying view. */
    public StoreView view() {
        return view;
    }

    @Override
    public <S extends ResourceSpec, T extends ResourceStatus> Optional<Resource<S, T>> get(Type<S, T> type, String id) {
        Key key = new Key(type.kind(), id);
        return view.get(key.specRow())
                .map(row -> cache.read(key, row, view.get(key.statusRow())))
                .filter(resource -> type.spec().isInstance(resource.spec()))
                .map(Resources::typed);
    }

    /** Returns the resource with this id, or throws a not-found problem. */
    public <S extends ResourceSpec, T extends ResourceStatus> Resource<S, T> require(Type<S, T> type, String id) {
        return get(type, id).orElseThrow(() -> missing(type.kind(), id));
    }

    /** The resource with this name, if there is one. */
    public <S extends ResourceSpec, T extends ResourceStatus> Optional<Resource<S, T>> named(
            Type<S, T> type, String name) {
        return view.get(Key.nameRow(type.kind(), name))
                .flatMap(row -> get(type, new String(row.value(), StandardCharsets.UTF_8)));
    }

    /** Returns the resource with this id or name, or throws a not-found problem. */
    public <S extends ResourceSpec, T extends ResourceStatus> Resource<S, T> find(Type<S, T> type, String idOrName) {
        return get(type, idOrName).or(() -> named(type, idOrName)).orElseThrow(() -> missing(type.kind(), idOrName));
    }

    /** Returns the cluster that this store belongs to; empty during bootstrap. */
    public Optional<Resource<OwnClusterSpec, ClusterStatus>> ownCluster() {
        ResourceCache.Listing clusters = cache.list(CoreKinds.CLUSTER, view);
        for (var cluster : clusters.resources()) {
            if (cluster.spec() instanceof OwnClusterSpec) {
                return Optional.of(typed(cluster));
            }
        }
        // Callers would fall back to the default settings.
        if (clusters.fault().isPresent()) {
            throw clusters.fault().get();
        }
        return Optional.empty();
    }

    /** Returns what the cluster shows to whom; the default until the cluster's row has arrived. */
    public ExposureSettings exposure() {
        return ownCluster().map(cluster -> cluster.spec().exposureSettings()).orElse(ExposureSettings.DEFAULT);
    }

    /** Returns the cluster's time zone; UTC until the cluster's row has arrived. */
    public ZoneId timeZone() {
        return ownCluster().map(cluster -> cluster.spec().zone()).orElse(ZoneOffset.UTC);
    }

    @Override
    public <S extends ResourceSpec, T extends ResourceStatus> List<Resource<S, T>> list(Type<S, T> type) {
        ResourceCache.Listing listing = cache.list(type.kind(), view);
        listing.fault().ifPresent(fault -> incompleteLists.accept(type.kind(), fault));
        List<Resource<ResourceSpec, ResourceStatus>> all = listing.resources();
        if (type.spec() == type.kind().specType()) {
            return allTyped(all);
        }
        return allTyped(all.stream()
                .filter(resource -> type.spec().isInstance(resource.spec()))
                .toList());
    }

    /**
     * Returns what {@link #list} does, but decodes one resource at a time. Use it for kinds that are too many to hold
     * decoded, such as users. Controllers cannot use it.
     */
    public <S extends ResourceSpec, T extends ResourceStatus> Stream<Resource<S, T>> stream(Type<S, T> type) {
        return view.keys().list(KeyRange.prefix(Bytes.of(Key.specPrefix(type.kind())))).stream()
                .flatMap(row -> getIfReadable(type, StoreRow.of(row).id()).stream());
    }

    @SuppressWarnings("unchecked") // the kind decides both types
    private static <S extends ResourceSpec, T extends ResourceStatus> Resource<S, T> typed(
            Resource<ResourceSpec, ResourceStatus> resource) {
        return (Resource<S, T>) (Resource<?, ?>) resource;
    }

    @SuppressWarnings("unchecked") // the kind decides both types
    private static <S extends ResourceSpec, T extends ResourceStatus> List<Resource<S, T>> allTyped(
            List<Resource<ResourceSpec, ResourceStatus>> resources) {
        return (List<Resource<S, T>>) (List<?>) resources;
    }

    private static ProblemException missing(Kind kind, String name) {
        return new ProblemException(
                new Problem.NotFound(kind, DisplayNames.abbreviated(name, DisplayNames.MAX_LENGTH)));
    }

    /** Returns this cluster, or refuses as unavailable while it is still being created. */
    public Resource<OwnClusterSpec, ClusterStatus> needOwnCluster() {
        String why = "The cluster is still being created. Try again.";
        return ownCluster()
                .orElseThrow(() -> new ProblemException(new Problem.Unavailable(why, Duration.ofSeconds(1))));
    }

    /** Returns the cluster's settings for leases and planned absences. */
    public FailoverSettings failoverSettings() {
        return ownCluster().map(cluster -> cluster.spec().failoverSettings()).orElse(FailoverSettings.DEFAULT);
    }

    /** Returns a resource of any kind, if it exists. */
    public Optional<? extends Resource<?, ?>> get(Key key) {
        return get(key.kind().type(), key.id());
    }

    /** Returns a name that no resource of a kind has: the wanted one, or that with a number. */
    public String freeName(Kind kind, String wanted) {
        String base = DisplayNames.prefix(wanted, DisplayNames.MAX_LENGTH - 8);
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(number ->
                        number == 1 ? DisplayNames.prefix(wanted, DisplayNames.MAX_LENGTH) : base + "-" + number)
                .filter(name -> view.get(Key.nameRow(kind, name)).isEmpty())
                .findFirst()
                .orElseThrow();
    }
}
