package dev.covey.agent.guests.migration;

import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Waits for something that another thread or the next assignment provides within moments. */
final class BoundedWait {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private BoundedWait() {}

    /** Returns the first value that {@code attempt} has, or throws with the given message. */
    static <T> T until(Clock clock, String timeoutMessage, Supplier<Optional<T>> attempt) throws IOException {
        long start = clock.nanos();
        Optional<T> value = attempt.get();
        while (value.isEmpty()) {
            if (clock.since(start).compareTo(TIMEOUT) > 0
                    || Thread.currentThread().isInterrupted()) {
                throw new IOException(timeoutMessage);
            }
            TaskRunner.pause(POLL_INTERVAL);
            value = attempt.get();
        }
        return value.get();
    }
}
