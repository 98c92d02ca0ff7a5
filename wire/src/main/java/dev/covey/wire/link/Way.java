package dev.covey.wire.link;

import dev.covey.model.Endpoint;
import dev.covey.wire.v1.Beat;
import dev.covey.wire.v1.Frame;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One link of another node: dialled, watched, and dialled again. For one thread at a time. */
final class Way {

    /** A path that says nothing for so long is dialled again. */
    private static final long GIVEN_UP = Duration.ofSeconds(5).toNanos();

    /** Between attempts. */
    private static final long AGAIN = Duration.ofSeconds(1).toNanos();

    private final Endpoint address;
    private final Supplier<Duration> least;
    private @Nullable Path path;
    private Pulse pulse;
    private boolean greeted;
    private boolean failed;
    private long dialled;
    private long wellSince;

    Way(Endpoint address, Supplier<Duration> least) {
        this.address = address;
        this.least = least;
        this.pulse = new Pulse(least);
    }

    Endpoint address() {
        return address;
    }

    /** Whether a path is to be opened now. */
    boolean isDue(long now) {
        return path == null && (!failed || now - dialled > AGAIN);
    }

    /** A path was opened, and may yet fail. */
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

    /** The other end has said hello. */
    void greeted(long now) {
        greeted = true;
        failed = false;
        wellSince = now;
    }

    /** Whether there is no path, and the last attempt came to nothing. */
    boolean hasFailed() {
        return path == null && failed;
    }

    /** The path is gone. */
    void closed() {
        path = null;
        greeted = false;
        failed = true;
    }

    /** Beats once; gives the path up if nobody has answered for long. */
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
        } else if (greeted) { // before, it would measure how long a connection takes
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

    /** Whether the other end answers on it in time. */
    boolean isWell(long now) {
        return greeted && !pulse.isSilent(now);
    }

    /** Whether it has been well for so long. */
    boolean isWellFor(Duration span, long now) {
        return isWell(now) && now - wellSince > span.toNanos();
    }

    /** What people see of it. */
    Sight sight(boolean carries, long now) {
        return new Sight(address, isWell(now), carries, pulse.roundTrip(), pulse.late(now));
    }
}
