package dev.covey.master.wiring;

import dev.covey.runtime.task.StepLoop;
import dev.covey.runtime.time.Clock;

/** Runs step machines, on real threads or in the simulator's virtual time. */
@FunctionalInterface
public interface StepScheduler {
    /** Starts running a step machine. */
    StepHandle start(String name, StepLoop.Step machine);

    /** A handle to a running step machine. Thread-safe. */
    interface StepHandle {
        /** Requests a step as soon as possible. */
        void wake();

        /** Stops the machine after the current step. */
        void close();
    }

    /** Returns a scheduler that runs each machine on its own thread. */
    static StepScheduler threads(Clock clock) {
        return (name, machine) -> {
            StepLoop loop = new StepLoop(name, machine, clock).start();
            return new StepHandle() {
                @Override
                public void wake() {
                    loop.wake();
                }

                @Override
                public void close() {
                    loop.close();
                }
            };
        };
    }
}
