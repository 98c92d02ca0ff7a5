package dev.covey.runtime.resource;

import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.runtime.store.PendingChanges;
import dev.covey.runtime.store.StoreRow;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches decoded resources by row revision, so that large lists decode only what changed. Cleared when full.
 * Thread-safe.
 */
public final class ResourceCache {

    private static final int MAX_ENTRIES = 250_000;

    private record Entry(long spec, long status, Resource<ResourceSpec, ResourceStatus> resource) {}

    private final ConcurrentHashMap<Key, Entry> entries = new ConcurrentHashMap<>();

    Resource<ResourceSpec, ResourceStatus> read(Key key, StoreRow row, Optional<StoreRow> status) {
        long statusRevision = status.map(StoreRow::modRevision).orElse(0L);
        if (row.modRevision() == PendingChanges.REVISION || statusRevision == PendingChanges.REVISION) {
            return Resources.decode(key, row, status);
        }
        Entry entry = entries.get(key);
        if (entry != null && entry.spec() == row.modRevision() && entry.status() == statusRevision) {
            return entry.resource();
        }
        Resource<ResourceSpec, ResourceStatus> resource = Resources.decode(key, row, status);
        if (entries.size() >= MAX_ENTRIES) {
            entries.clear();
        }
        entries.put(key, new Entry(row.modRevision(), statusRevision, resource));
        return resource;
    }
}
