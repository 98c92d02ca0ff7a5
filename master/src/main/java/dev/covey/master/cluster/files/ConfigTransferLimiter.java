package dev.covey.master.cluster.files;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Limits the heap that concurrent file transfers use, in total and for each client. Thread-safe. */
final class ConfigTransferLimiter {
    private static final int MAX_PER_CLIENT = 2;
    private static final long WAIT_SECONDS = 2;

    private final Semaphore slots;
    private final Map<String, Integer> active = new ConcurrentHashMap<>();

    /** Frees a slot when it is closed. */
    interface Permit extends AutoCloseable {
        @Override
        void close();
    }

    ConfigTransferLimiter(int slots) {
        this.slots = new Semaphore(slots, true);
    }

    /** Takes a slot for a node, which may be hostile and must not hold them all. */
    Permit acquire(String node) {
        Runnable leave = () -> active.computeIfPresent(node, (_, count) -> count == 1 ? null : count - 1);
        try {
            if (active.merge(node, 1, Integer::sum) > MAX_PER_CLIENT) {
                throw busy();
            }
            Permit permit = acquire();
            return () -> {
                permit.close();
                leave.run();
            };
        } catch (ProblemException e) {
            leave.run();
            throw e;
        }
    }

    Permit acquire() {
        try {
            if (slots.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
                return slots::release;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw busy();
    }

    private static ProblemException busy() {
        return new ProblemException(new Problem.LimitReached(
                "busy", "Too many configuration files are being transferred at once. Try again."));
    }
}
