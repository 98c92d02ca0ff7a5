package dev.covey.agent.guests.instances;

import dev.covey.runtime.task.ExponentialBackoff;
import dev.covey.wire.v1.InstanceItem;
import java.time.Duration;
import java.util.Optional;

/** Delays the attempts after an instance's failures. A new generation is tried at once. Not thread-safe. */
final class RetrySchedule {
    private static final ExponentialBackoff BACKOFF =
            new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

    private Optional<Failure> last = Optional.empty();

    private record Failure(String why, int earlierFailures, long retryAt, long generation) {}

    void failed(InstanceItem one, String why, long now) {
        int earlier = of(one).map(failure -> failure.earlierFailures() + 1).orElse(0);
        last = Optional.of(
                new Failure(why, earlier, now + BACKOFF.withoutJitter(earlier).toNanos(), one.getGeneration()));
    }

    /** Notes a step without a failure. Until the longest delay has passed, another failure increases the delay. */
    void succeeded(long now) {
        last = last.filter(
                failure -> now - failure.retryAt() < BACKOFF.longest().toNanos());
    }

    /** Returns the message of the failure whose delay is not over; empty if an attempt is due. */
    Optional<String> waitingAfter(InstanceItem one, long now) {
        return of(one).filter(failure -> now - failure.retryAt() < 0).map(Failure::why);
    }

    private Optional<Failure> of(InstanceItem one) {
        return last.filter(failure -> failure.generation() == one.getGeneration());
    }
}
