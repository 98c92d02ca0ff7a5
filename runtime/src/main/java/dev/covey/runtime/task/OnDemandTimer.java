package dev.covey.runtime.task;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Repeats a task only while it has something to watch, so that an idle node is not woken for it. Thread-safe. */
public final class OnDemandTimer implements TaskRunner.Cancel {

    private final TaskRunner tasks;
    private final Duration delay;
    private final BooleanSupplier task;
    private boolean running;
    private boolean requested;
    private volatile boolean cancelled;

    OnDemandTimer(TaskRunner tasks, Duration delay, BooleanSupplier task) {
        this.tasks = tasks;
        this.delay = delay;
        this.task = task;
    }

    /** Makes sure that a run begins after this call. Call it after adding something for the task to watch. */
    public synchronized void start() {
        requested = true;
        if (!running && !cancelled) {
            running = true;
            tasks.after(delay, this::run);
        }
    }

    private void run() {
        synchronized (this) {
            requested = false;
        }
        boolean needed = true; // a run that fails is repeated
        try {
            needed = !cancelled && task.getAsBoolean();
        } finally {
            finish(needed);
        }
    }

    private synchronized void finish(boolean needed) {
        running = false;
        if (needed || requested) {
            start();
        }
    }

    @Override
    public void cancel() {
        cancelled = true;
    }
}
