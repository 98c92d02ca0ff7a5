package dev.covey.store.etcd;

import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.DiskRows;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.keyspace.KvTransaction;
import dev.covey.runtime.store.UnavailableException;
import dev.covey.store.proto.Rpc;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory copy of the local etcd without its {@link DiskRows}. The mirror reads all keys at one revision, and then
 * watches for changes from the next revision. Its revision never decreases. Thread-safe, but only one thread may call
 * {@link #follow}.
 */
public final class EtcdMirror {

    private final EtcdClient client;
    private final LongConsumer onAdvance;
    private final NavigableMap<Long, CompletableFuture<KeySpace>> waiters = new TreeMap<>();
    private volatile KeySpace keys = KeySpace.EMPTY;
    private volatile boolean loaded;
    private volatile @Nullable CompletableFuture<?> watch;

    /**
     * Creates an empty mirror.
     *
     * @param onAdvance gets the previous revision after each change; must not block
     */
    public EtcdMirror(EtcdClient client, LongConsumer onAdvance) {
        this.client = client;
        this.onAdvance = onAdvance;
    }

    /** Returns the current keys. */
    public KeySpace keys() {
        return keys;
    }

    /** Returns false until the first read, and while the mirror has to read everything again. */
    public boolean isLoaded() {
        return loaded;
    }

    /** Has the next {@link #follow} read everything again, because etcd's data was replaced. */
    public void invalidate() {
        loaded = false;
    }

    /**
     * Loads the keys and starts the watch, as far as necessary. Call it regularly; it blocks.
     *
     * @throws CompletionException if etcd does not answer
     * @throws CorruptValueException if the database file is damaged
     */
    public void follow() {
        CompletableFuture<?> current = watch;
        if (current != null) {
            if (loaded && !current.isDone()) {
                return;
            }
            if (!current.cancel(false)
                    && Status.fromThrowable(current.exceptionNow()).getCode() != Status.Code.UNAVAILABLE) {
                loaded = false;
            }
            watch = null;
        }
        long revision = client.status().join().getHeader().getRevision();
        // A restarted etcd is behind the mirror until it has replayed its log.
        if (revision >= keys.revision()) {
            if (!loaded) {
                load(revision);
            }
            CompletableFuture<?> next = client.watch(keys.revision(), this::apply);
            watch = next;
            var _ = next.whenComplete((_, _) -> failWaiters());
        } else {
            failWaiters();
        }
    }

    /** Reads all keys as they were at a revision; throws what {@link #follow} throws. */
    public void load(long revision) {
        List<KeyValue> all = new ArrayList<>();
        KeySpace old = keys;
        client.scan(revision, kv -> {
            // Sharing unchanged rows keeps a second load from doubling the heap.
            KeyValue known = old.get(kv.key());
            all.add(known != null && known.equals(kv) ? known : kv);
        });
        publish(KeySpace.of(revision, all));
        loaded = true;
    }

    private void apply(Rpc.WatchResponse response) {
        if (response.getCanceled()) {
            throw new IllegalStateException("etcd has compacted the next revision");
        }
        Map<Long, List<KvTransaction.Write>> commits = new LinkedHashMap<>();
        for (Rpc.Event event : response.getEventsList()) {
            var writes = commits.computeIfAbsent(event.getKv().getModRevision(), _ -> new ArrayList<>());
            if (!DiskRows.KEYS.contains(Bytes.wrap(event.getKv().getKey().toByteArray()))) {
                writes.add(client.codec.decode(event));
            }
        }
        commits.forEach((revision, writes) -> {
            KeySpace next = writes.isEmpty() ? keys.skipRevision() : keys.apply(writes);
            if (next.revision() != revision) {
                throw new IllegalStateException("the watch skipped or repeated a revision");
            }
            publish(next);
        });
    }

    private void publish(KeySpace next) {
        long before = keys.revision();
        keys = next;
        onAdvance.accept(before);
        takeWaiters(next.revision()).forEach(waiter -> waiter.complete(next));
    }

    /** Fails all who wait for a revision; call it while etcd is down. */
    public void failWaiters() {
        takeWaiters(Long.MAX_VALUE)
                .forEach(
                        waiter -> waiter.completeExceptionally(new UnavailableException("the local database is down")));
    }

    private synchronized List<CompletableFuture<KeySpace>> takeWaiters(long upTo) {
        var due = waiters.headMap(upTo, true);
        var taken = List.copyOf(due.values());
        due.clear();
        return taken;
    }

    /** Completes with the keys once they have reached a revision; fails if etcd goes down first. */
    public synchronized CompletableFuture<KeySpace> reach(long revision) {
        KeySpace now = keys;
        return now.revision() >= revision
                ? CompletableFuture.completedFuture(now)
                : waiters.computeIfAbsent(revision, _ -> new CompletableFuture<>());
    }
}
