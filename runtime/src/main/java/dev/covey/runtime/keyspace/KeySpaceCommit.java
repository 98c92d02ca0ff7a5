package dev.covey.runtime.keyspace;

import java.util.List;

/** All changes to a {@link KeySpace} at one revision, in transaction order. */
public record KeySpaceCommit(long revision, List<KeyEvent> events) {

    /** Copies the list. */
    public KeySpaceCommit {
        events = List.copyOf(events);
    }

    long heapBytes() {
        long bytes = 0;
        for (KeyEvent event : events) {
            KeyValue previous = event.previous();
            bytes += Math.max(event.current().heapBytes(), previous == null ? 0 : previous.heapBytes());
        }
        return Math.max(bytes, KeyValue.OBJECT_BYTES);
    }
}
