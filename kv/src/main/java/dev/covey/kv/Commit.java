package dev.covey.kv;

import java.util.List;

/** All changes to a {@link KeySpace} at one revision, in transaction order. */
public record Commit(long revision, List<Event> events) {

    /** Copies the list. */
    public Commit {
        events = List.copyOf(events);
    }

    long heapBytes() {
        long bytes = 0;
        for (Event event : events) {
            KeyValue previous = event.previous();
            bytes +=
                    Math.max(
                            event.current().heapBytes(),
                            previous == null ? 0 : previous.heapBytes());
        }
        return bytes;
    }
}
