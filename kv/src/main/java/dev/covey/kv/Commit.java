package dev.covey.kv;

import java.util.List;

/** All events of one revision, in the order in which the transaction made them. */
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
