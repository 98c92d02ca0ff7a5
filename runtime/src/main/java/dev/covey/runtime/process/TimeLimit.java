package dev.covey.runtime.process;

import java.time.Duration;

/** Says when an {@link ExternalProgram} is killed. */
public sealed interface TimeLimit {
    /** Returns the length of the limit, which is positive. */
    Duration time();

    /** Limits the time from the program's start to its end. */
    static TimeLimit of(Duration time) {
        return new Total(time);
    }

    /** Limits the time in which the program reads and writes nothing. Use it for copies, whose size has no bound. */
    static TimeLimit withoutProgress(Duration time) {
        return new WithoutProgress(time);
    }

    /** See {@link #of}. */
    record Total(Duration time) implements TimeLimit {}

    /** See {@link #withoutProgress}. */
    record WithoutProgress(Duration time) implements TimeLimit {}
}
