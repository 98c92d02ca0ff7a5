package dev.covey.wire.link;

import dev.covey.model.HostPort;
import dev.covey.wire.v1.Beat;
import dev.covey.wire.v1.Frame;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the stream and health of one link to another node, and decides when to redial. Not
 * thread-safe.
 */
final class Way {

    /** A stream that does not respond for this long is redialled. */
    private static final long GIVEN_UP = Duration.ofSeconds(5).toNanos();

    /** The delay between attempts. */
    private static final long AGAIN = Duration.ofSeconds(1).toNanos();

    private final HostPort address;
    private final Supplier<Duration> least;
    private @Nullable Path path;
    private Pulse pulse;
    private boolean greeted;
    private boolean failed;
    private long dialled;
    private long wellSince;

    Way(HostPort address, Supplier<Duration> least) {
        this.address = address;
        this.least = least;
        this.pulse = new Pulse(least);
    }

    HostPort address() {
        return address;
    }

    /** Returns whether to dial now. */
    boolean isDue(long now) {
        return path == null && (!failed || now - dialled > AGAIN);
    }

    /** Records a dialled stream, which may still fail to connect. */
    void opened(Path opened, long now) {
        path = opened;
        pulse = new Pulse(least);
        greeted = false;
        dialled = now;
    }

    Optional<Path> path() {
        return Optional.ofNullable(path);
    }

    boolean is(Path other) {
        return other.equals(path);
    }

    /** Records the peer's hello frame. */
    void greeted(long now) {
        greeted = true;
        failed = false;
        wellSince = now;
    }

    /** Returns whether there is no stream and the last one failed. */
    boolean hasFailed() {
        return path == null && failed;
    }

    /** Records that the stream has closed. */
    void closed() {
        path = null;
        greeted = false;
        failed = true;
    }

    /** Sends a heartbeat, or closes the stream if it has timed out. */
    void beat(boolean carries, long now) {
        Path open = path;
        if (open == null) {
            return;
        }
        if (!isWell(now)) {
            wellSince = now;
        }
        if (greeted ? pulse.silence(now) > GIVEN_UP : now - dialled > GIVEN_UP) {
            open.close();
        } else if (greeted) { // an earlier one would include the connect time
            open.send(beat(pulse.ask(now), carries));
        }
    }

    private static Frame beat(long number, boolean carries) {
        return Frame.newBuilder()
                .setBeat(Beat.newBuilder().setNumber(number).setCarries(carries))
                .build();
    }

    void answered(long number, long now) {
        pulse.answered(number, now);
    }

    /** Returns whether the peer responds in time. */
    boolean isWell(long now) {
        return greeted && !pulse.isSilent(now);
    }

    /** Returns whether the link has been healthy for longer than {@code span}. */
    boolean isWellFor(Duration span, long now) {
        return isWell(now) && now - wellSince > span.toNanos();
    }

    /** Returns the link's health for display. */
    Sight sight(boolean carries, long now) {
        return new Sight(address, isWell(now), carries, pulse.roundTrip(), pulse.late(now));
    }
}
