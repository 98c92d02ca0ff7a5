package dev.covey.agent.guests.instances;

import dev.covey.wire.v1.ItemStatus;
import java.util.concurrent.Executor;

/** What an agent remembers about one instance from step to step. None of it is on the disk. Not thread-safe. */
final class LifecycleMemory {
    final LifecycleStatus status = new LifecycleStatus();
    final RetrySchedule retries = new RetrySchedule();
    final BackgroundCall call;
    final HealthMonitor health;

    private RunState state = RunState.UNKNOWN;
    private Awaited awaited = Awaited.NOTHING;

    /** What an instance waits for, as far as its reconciler must know. */
    enum Awaited {
        NOTHING,
        IMAGE,
        /** An instance with a lower boot order. */
        PREDECESSOR
    }

    LifecycleMemory(InstanceEngine engine, Executor background) {
        this.call = new BackgroundCall(background);
        this.health = new HealthMonitor(engine, background);
    }

    RunState state() {
        return state;
    }

    void on(RunState.Event event) {
        state = state.on(event);
    }

    Awaited awaited() {
        return awaited;
    }

    void setAwaited(Awaited awaited) {
        this.awaited = awaited;
    }

    /** Returns the outcome of a failed step. */
    LifecycleStatus.Outcome failure(String why) {
        return new LifecycleStatus.Outcome(
                state == RunState.NEW ? ItemStatus.State.UNSTARTABLE : ItemStatus.State.FAILED, why);
    }
}
