package dev.covey.master.platform.api;

import dev.covey.master.platform.command.CommandActor;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Limits how many requests of one kind run at once, so that no caller can hold all slots. Thread-safe. */
public final class RequestSlots {
    private static final long WAIT_SECONDS = 2;

    private final Semaphore slots;
    private final int perCaller;
    private final Problem refusal;
    private final Map<String, Integer> active = new ConcurrentHashMap<>();

    /** Frees a slot when it is closed, which must happen once. */
    public interface Permit extends AutoCloseable {
        @Override
        void close();
    }

    /** Creates {@code total} slots, of which one caller gets at most {@code perCaller}. */
    public RequestSlots(int total, int perCaller, Problem refusal) {
        this.slots = new Semaphore(total, true);
        this.perCaller = perCaller;
        this.refusal = refusal;
    }

    /** Like {@link #acquire(String)}. All tokens and sessions of one administrator count as one caller. */
    public Permit acquire(CommandActor actor) {
        return acquire(actor.owner().isEmpty() ? actor.name() : actor.owner());
    }

    /**
     * Takes a slot, and waits up to two seconds if other callers have them all.
     *
     * @throws ProblemException with the refusal
     */
    public Permit acquire(String caller) {
        try {
            if (active.merge(caller, 1, Integer::sum) <= perCaller
                    && slots.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
                return () -> {
                    slots.release();
                    leave(caller);
                };
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        leave(caller);
        throw new ProblemException(refusal);
    }

    private void leave(String caller) {
        active.computeIfPresent(caller, (_, count) -> count == 1 ? null : count - 1);
    }
}
