package dev.covey.runtime.control;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The keys that the engine has to reconcile, with a timer per key. Changed keys come before periodic resyncs. Not
 * thread-safe.
 */
final class WorkQueue {
    private record Id(String controller, String key) {}

    private final Map<Id, WorkItem> known = new HashMap<>();
    private final Deque<WorkItem> urgent = new ArrayDeque<>();
    private final Deque<WorkItem> swept = new ArrayDeque<>();
    private final TreeSet<WorkItem> timers = new TreeSet<>(Comparator.<WorkItem>comparingLong(w -> w.timer)
            .thenComparing(w -> w.controller.name())
            .thenComparing(w -> w.key));

    WorkItem work(Controller controller, String key) {
        return known.computeIfAbsent(new Id(controller.name(), key), id -> new WorkItem(controller, key));
    }

    /** Queues a key; if it is being processed, it is queued again afterwards. */
    void add(WorkItem work) {
        enqueue(work, urgent);
    }

    /** As {@link #add}, but after everything that is urgent. */
    void sweep(WorkItem work) {
        enqueue(work, swept);
    }

    private static void enqueue(WorkItem work, Deque<WorkItem> queue) {
        if (work.busy) {
            work.dirty = true;
        } else if (!work.queued) {
            work.queued = true;
            queue.addLast(work);
        }
    }

    /** Takes the next key; it is busy until {@link #done}. */
    Optional<WorkItem> next() {
        WorkItem work = urgent.isEmpty() ? swept.pollFirst() : urgent.pollFirst();
        if (work != null) {
            work.queued = false;
            work.busy = true;
            stopTimer(work);
        }
        return Optional.ofNullable(work);
    }

    /** Marks a key as processed. */
    void done(WorkItem work) {
        work.busy = false;
        if (work.dirty) {
            work.dirty = false;
            add(work);
        } else if (work.isIdle()) {
            known.remove(new Id(work.controller.name(), work.key), work);
        }
    }

    /** Schedules a key for a monotonic time, unless it has an earlier timer. */
    void at(WorkItem work, long nanos) {
        if (nanos < work.timer) {
            stopTimer(work);
            work.timer = nanos;
            timers.add(work);
        }
    }

    private void stopTimer(WorkItem work) {
        if (work.timer != Long.MAX_VALUE) {
            timers.remove(work);
            work.timer = Long.MAX_VALUE;
        }
    }

    /** Queues the keys whose timers have expired. */
    void wake(long nanos) {
        while (nextTimer() <= nanos) {
            WorkItem due = timers.first();
            stopTimer(due);
            add(due);
        }
    }

    /** When the next timer is due; {@link Long#MAX_VALUE} for none. */
    long nextTimer() {
        return timers.isEmpty() ? Long.MAX_VALUE : timers.first().timer;
    }

    /** Returns whether any key is queued. */
    boolean hasWork() {
        return !urgent.isEmpty() || !swept.isEmpty();
    }
}
