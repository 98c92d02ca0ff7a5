package dev.covey.master.platform.dispatch;

import dev.covey.runtime.store.StoreWatch;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Delays an action until the watches have caught up with the store, so that agents never get stale assignments. Actions
 * also wait for the initial load of the store. For one thread.
 */
public final class WatchBarrier {
    private static final long NOT_LOADED = -1;

    private List<StoreWatch> watches = List.of();

    /** The delivered revision of each watch; the last element tracks the initial load. */
    private long[] delivered = {NOT_LOADED};

    private final Map<String, Waiting> waiting = new LinkedHashMap<>();

    private record Waiting(long revision, Runnable what) {}

    /** Starts tracking an initial load at {@code revision} and the watches that follow it. */
    void begin(List<StoreWatch> following, long revision) {
        watches = List.copyOf(following);
        delivered = new long[watches.size() + 1];
        Arrays.fill(delivered, revision);
        delivered[watches.size()] = NOT_LOADED;
        waiting.clear();
    }

    /** Marks the initial load as complete. */
    void loaded() {
        delivered(watches.size(), Long.MAX_VALUE);
    }

    /** Returns whether the initial load is complete. */
    public boolean isLoaded() {
        return delivered[watches.size()] != NOT_LOADED;
    }

    /** Records that the watch at this index has delivered everything up to a revision. */
    void delivered(int watch, long revision) {
        delivered[watch] = Math.max(delivered[watch], revision);
        List<Map.Entry<String, Waiting>> due = waiting.entrySet().stream()
                .filter(entry -> isReached(entry.getValue().revision()))
                .toList();
        for (Map.Entry<String, Waiting> entry : due) {
            waiting.remove(entry.getKey());
            entry.getValue().what().run();
        }
    }

    /** Returns whether the initial load is complete and all watches have reached a revision. */
    public boolean isReached(long revision) {
        return Arrays.stream(delivered).allMatch(there -> there >= revision);
    }

    /** Runs an action once all watches reach a revision. Replaces a pending action with the same key. */
    public void then(String key, long revision, Runnable what) {
        if (isReached(revision)) {
            what.run();
        } else {
            waiting.put(key, new Waiting(revision, what));
            watches.forEach(StoreWatch::requestBookmark);
        }
    }

    /** Cancels the pending action with this key. */
    void forget(String key) {
        waiting.remove(key);
    }
}
