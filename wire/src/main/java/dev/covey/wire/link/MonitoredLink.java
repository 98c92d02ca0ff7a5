package dev.covey.wire.link;

import dev.covey.model.net.HostPort;
import dev.covey.wire.v1.Beat;
import dev.covey.wire.v1.Frame;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tracks the stream and health of one network link to another node, and decides when to reconnect. Not thread-safe. */
final class MonitoredLink {

    /** A stream that does not respond for this long is opened again. */
    private static final long TIMEOUT_NANOS = Duration.ofSeconds(5).toNanos();

    /** The delay between attempts. */
    private static final long REDIAL_NANOS = Duration.ofSeconds(1).toNanos();

    /** A slow machine needs longer for the handshake: each timeout doubles it, up to this. */
    private static final long MAX_HELLO_NANOS = Duration.ofSeconds(20).toNanos();

    private final HostPort address;
    private final Supplier<Duration> minTimeout;
    private @Nullable LinkStream stream;
    private RoundTripEstimator estimator;
    private boolean greeted;
    private boolean failed;
    private long dialled;
    private long helloTimeout = TIMEOUT_NANOS;
    private long healthySince;

    MonitoredLink(HostPort address, Supplier<Duration> least) {
        this.address = address;
        this.minTimeout = least;
        this.estimator = new RoundTripEstimator(least);
    }

    HostPort address() {
        return address;
    }

    /** Returns whether to connect now. */
    boolean isDue(long now) {
        return stream == null && (!failed || now - dialled > REDIAL_NANOS);
    }

    /** Records a newly opened stream, which may still fail to connect. */
    void opened(LinkStream opened, long now) {
        stream = opened;
        estimator = new RoundTripEstimator(minTimeout);
        greeted = false;
        dialled = now;
    }

    Optional<LinkStream> path() {
        return Optional.ofNullable(stream);
    }

    boolean is(LinkStream other) {
        return other.equals(stream);
    }

    /** Records the peer's hello frame. */
    void greeted(long now) {
        greeted = true;
        helloTimeout = TIMEOUT_NANOS;
        failed = false;
        healthySince = now;
    }

    /** Returns whether there is no stream and the last one failed. */
    boolean hasFailed() {
        return stream == null && failed;
    }

    /** Records that the stream has closed. */
    void closed() {
        stream = null;
        greeted = false;
        failed = true;
    }

    /** Sends a heartbeat, or closes the stream if it has timed out. */
    void beat(boolean inUse, long now) {
        LinkStream open = stream;
        if (open == null) {
            return;
        }
        if (!isHealthy(now)) {
            healthySince = now;
        }
        if (greeted ? estimator.silence(now) > TIMEOUT_NANOS : now - dialled > helloTimeout) {
            helloTimeout = greeted ? helloTimeout : Math.min(2 * helloTimeout, MAX_HELLO_NANOS);
            open.close();
        } else if (greeted) { // an earlier one would include the connect time
            open.send(beat(estimator.recordSent(now), inUse));
        }
    }

    private static Frame beat(long number, boolean inUse) {
        return Frame.newBuilder()
                .setBeat(Beat.newBuilder().setNumber(number).setInUse(inUse))
                .build();
    }

    void answered(long number, long now) {
        estimator.answered(number, now);
    }

    /** Returns whether the peer responds in time. */
    boolean isHealthy(long now) {
        return greeted && !estimator.isSilent(now);
    }

    /** Returns whether the network link has been healthy for longer than {@code span}. */
    boolean isHealthyFor(Duration span, long now) {
        return isHealthy(now) && now - healthySince > span.toNanos();
    }

    /** Returns the network link's health for display. */
    LinkHealth health(boolean inUse, long now) {
        return new LinkHealth(address, isHealthy(now), inUse, estimator.roundTrip(), estimator.late(now));
    }
}
