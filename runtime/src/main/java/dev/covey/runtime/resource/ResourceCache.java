package dev.covey.runtime.resource;

import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.json.RowCodec;
import dev.covey.runtime.store.PendingChanges;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.UnreadableRowException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Caches decoded resources by the content of their rows. A resource that a command has decoded before its commit is
 * therefore reused by all later readers. The cache also keeps the newest list of each kind. The cache takes a fixed
 * share of the heap and is cleared when full. Thread-safe.
 */
public final class ResourceCache {

    private static final int HEAP_SHARE = 32;

    /** A decoded resource takes about as much as its JSON, and this much besides. */
    private static final int ENTRY_BYTES = 192;

    private static final byte[] NO_STATUS = {};

    /** The arrays are those of the store, unless the rows are not committed yet or have changed since. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Entry(byte[] spec, byte[] status, Resource<ResourceSpec, ResourceStatus> resource) {
        int bytes() {
            return ENTRY_BYTES + spec.length + status.length;
        }
    }

    /** The readable resources of a kind, ordered by id, and the fault of one of the others. */
    record Listing(
            long lastChange,
            List<Resource<ResourceSpec, ResourceStatus>> resources,
            Optional<UnreadableRowException> fault) {}

    private final RowFaults faults = new RowFaults();

    private final ConcurrentHashMap<Key, Entry> entries = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Kind, Listing> listings = new ConcurrentHashMap<>();
    private final long maxBytes;
    private long usedBytes;
    private final AtomicInteger timesCleared = new AtomicInteger();

    /** Creates an empty cache. */
    public ResourceCache() {
        this(Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    }

    ResourceCache(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns what the users of this cache have found wrong with rows. */
    public RowFaults faults() {
        return faults;
    }

    Resource<ResourceSpec, ResourceStatus> read(Key key, StoreRow row, Optional<StoreRow> statusRow) {
        Optional<byte[]> status = statusRow.map(StoreRow::value);
        Entry entry = entries.get(key);
        Resource<ResourceSpec, ResourceStatus> resource;
        if (entry != null
                && Arrays.equals(entry.spec(), row.value())
                && Arrays.equals(entry.status(), status.orElse(NO_STATUS))) {
            resource = entry.resource();
            if (resource.revision() == row.modRevision()) {
                return resource;
            }
            resource =
                    new Resource<>(key.kind(), resource.meta(), resource.spec(), resource.status(), row.modRevision());
        } else {
            resource = decode(key.kind(), row, statusRow);
        }
        put(key, new Entry(row.value(), status.orElse(NO_STATUS), resource));
        return resource;
    }

    private Resource<ResourceSpec, ResourceStatus> decode(Kind kind, StoreRow row, Optional<StoreRow> statusRow) {
        try {
            var bare = row.decodeWith(json -> FieldChecks.requiringParsableText(
                    () -> RowCodec.read(kind, json, row.modRevision(), faults::noteViolation)));
            Optional<ResourceStatus> status = statusRow.map(each -> each.decode(kind.statusType()));
            return new Resource<>(kind, bare.meta(), bare.spec(), status, bare.revision());
        } catch (UnreadableRowException e) {
            faults.report(e);
            throw e;
        }
    }

    /** Lists a kind; in constant time if none has changed since the last call. */
    Listing list(Kind kind, StoreView view) {
        long lastChange = view.lastChange(kind);
        Listing known = listings.get(kind);
        if (known != null && known.lastChange() == lastChange) {
            return known;
        }
        int clearedBefore = timesCleared.get();
        Map<String, StoreRow> statuses = new HashMap<>();
        view.list(Key.statusPrefix(kind)).forEach(row -> statuses.put(row.id(), row));
        List<Resource<ResourceSpec, ResourceStatus>> all = new ArrayList<>();
        Optional<UnreadableRowException> fault = Optional.empty();
        for (StoreRow row : view.list(Key.specPrefix(kind))) {
            String id = row.id();
            try {
                all.add(read(new Key(kind, id), row, Optional.ofNullable(statuses.get(id))));
            } catch (UnreadableRowException e) {
                fault = Optional.of(e);
            }
        }
        Listing listing = new Listing(lastChange, Collections.unmodifiableList(all), fault);
        // A list during which the cache was cleared may be larger than the cache.
        if (lastChange != PendingChanges.REVISION && timesCleared.get() == clearedBefore) {
            listings.merge(kind, listing, (one, other) -> one.lastChange() > other.lastChange() ? one : other);
        }
        return listing;
    }

    private synchronized void put(Key key, Entry entry) {
        if (usedBytes + entry.bytes() > maxBytes) {
            timesCleared.incrementAndGet();
            entries.clear();
            listings.clear();
            usedBytes = 0;
        }
        Entry replaced = entries.put(key, entry);
        usedBytes += entry.bytes() - (replaced == null ? 0 : replaced.bytes());
    }
}
