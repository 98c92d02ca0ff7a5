package dev.covey.runtime.resource;

import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.runtime.store.PendingChanges;
import dev.covey.runtime.store.StoreRow;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Caches decoded resources by row revision, so that large lists decode only what changed. It takes a fixed share of the
 * heap and is cleared when full. Thread-safe.
 */
public final class ResourceCache {

    private static final int HEAP_SHARE = 32;

    /** A decoded resource takes about as much as its JSON, and this much besides. */
    private static final int ENTRY_BYTES = 192;

    private record Entry(long spec, long status, int bytes, Resource<ResourceSpec, ResourceStatus> resource) {}

    private final ConcurrentHashMap<Key, Entry> entries = new ConcurrentHashMap<>();
    private final long maxBytes;
    private long usedBytes;

    /** A write's result is read by each of its checks in turn, before it has a revision. */
    private record Uncommitted(
            StoreRow row, Optional<StoreRow> status, Resource<ResourceSpec, ResourceStatus> resource) {}

    private volatile @Nullable Uncommitted lastUncommitted;

    /** Creates an empty cache. */
    public ResourceCache() {
        this(Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    }

    ResourceCache(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    Resource<ResourceSpec, ResourceStatus> read(Key key, StoreRow row, Optional<StoreRow> status) {
        long statusRevision = status.map(StoreRow::modRevision).orElse(0L);
        if (row.modRevision() == PendingChanges.REVISION || statusRevision == PendingChanges.REVISION) {
            Uncommitted last = lastUncommitted;
            if (last == null || !last.row().equals(row) || !last.status().equals(status)) {
                last = new Uncommitted(row, status, Resources.decode(key, row, status));
                lastUncommitted = last;
            }
            return last.resource();
        }
        Entry entry = entries.get(key);
        if (entry != null && entry.spec() == row.modRevision() && entry.status() == statusRevision) {
            return entry.resource();
        }
        Resource<ResourceSpec, ResourceStatus> resource = Resources.decode(key, row, status);
        int bytes = ENTRY_BYTES
                + row.value().length
                + status.map(each -> each.value().length).orElse(0);
        put(key, new Entry(row.modRevision(), statusRevision, bytes, resource));
        return resource;
    }

    private synchronized void put(Key key, Entry entry) {
        if (usedBytes + entry.bytes() > maxBytes) {
            entries.clear();
            usedBytes = 0;
        }
        Entry replaced = entries.put(key, entry);
        usedBytes += entry.bytes() - (replaced == null ? 0 : replaced.bytes());
    }
}
