package dev.covey.cli.client;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The one way in which commands wait for the cluster: it polls a condition. The masters carry out the work by
 * themselves, so it goes on while they restart or change places. Blocks.
 *
 * @param timeout applies to each wait
 * @param notes receives a sentence when no master answers
 */
public record CommandWaiter(InstantSource clock, Duration timeout, Consumer<String> notes) {

    /** Covers the reboot of the only master. */
    private static final Duration MAX_OUTAGE = Duration.ofMinutes(10);

    /** An outage that is shorter than this, such as a change of master, is not worth a note. */
    private static final Duration NOTABLE_OUTAGE = Duration.ofSeconds(5);

    // Each pause is a tenth longer than the last, so that a short wait ends promptly and a long one costs little.
    private static final long FIRST_PAUSE_NANOS = Duration.ofMillis(20).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofMillis(500).toNanos();

    /**
     * Returns the first result of a probe.
     *
     * @param late the error message on timeout
     * @throws CliException with {@link ExitCode#UNKNOWN} if there is none in time, or whatever else the probe throws
     */
    public <T> T until(Supplier<Optional<T>> probe, String late) {
        return poll(probe).orElseThrow(() -> new CliException(ExitCode.UNKNOWN, late));
    }

    /** Like {@link #until}, for a condition. */
    public void untilTrue(BooleanSupplier condition, String late) {
        boolean _ = until(() -> Optional.of(true).filter(_ -> condition.getAsBoolean()), late);
    }

    /** Like {@link #until}, but returns empty on timeout. It asks at least once. */
    public <T> Optional<T> poll(Supplier<Optional<T>> probe) {
        Instant answered = clock.instant();
        Instant end = answered.plus(timeout);
        Instant noted = Instant.MIN;
        boolean wasRefused = false;
        for (long pause = FIRST_PAUSE_NANOS; ; pause = Math.min(pause + pause / 10, MAX_PAUSE_NANOS)) {
            try {
                Optional<T> result = probe.get();
                answered = clock.instant();
                wasRefused = false;
                if (result.isPresent() || !answered.isBefore(end)) {
                    return result;
                }
            } catch (CliException e) {
                // A local master that restarts between the reading of its token and the request refuses that once.
                boolean refused = e.exit() == ExitCode.FORBIDDEN;
                if (refused ? wasRefused : e.exit() != ExitCode.UNAVAILABLE && e.exit() != ExitCode.UNKNOWN) {
                    throw e;
                }
                wasRefused = refused;
                Instant now = clock.instant();
                if (!now.isBefore(end) || now.isAfter(answered.plus(MAX_OUTAGE))) {
                    // What the command has started goes on, so it must not report that nothing was changed.
                    throw new CliException(
                            ExitCode.UNKNOWN, e.getMessage() + " The work may go on; see 'covey operations'.");
                }
                if (noted.isBefore(answered) && now.isAfter(answered.plus(NOTABLE_OUTAGE))) {
                    noted = now;
                    notes.accept("No answer from the cluster. Still waiting.");
                }
            }
            LockSupport.parkNanos(pause);
        }
    }

    /** Returns a copy with another timeout. */
    public CommandWaiter within(Duration other) {
        return new CommandWaiter(clock, other, notes);
    }
}
