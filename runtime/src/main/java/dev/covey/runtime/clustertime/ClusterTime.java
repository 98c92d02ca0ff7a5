package dev.covey.runtime.clustertime;

import dev.covey.model.json.Json;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Provides cluster time on a master: a wall clock that never goes backwards and ignores implausible
 * jumps. Thread-safe.
 */
public final class ClusterTime {
    /** The row that carries the last reading. */
    public static final String ROW = "t/now";

    private static final Duration MAX_BETWEEN_MASTERS = Duration.ofSeconds(60);
    private static final Duration MAX_ALONE = Duration.ofHours(1);
    private static final Duration READING_LASTS = Duration.ofSeconds(60);
    private static final Duration GRACE = Duration.ofSeconds(30);

    /** Another master's wall clock time, with the local monotonic time at which it was received. */
    private record Reading(Instant wall, long nanos) {}

    /** The stored form of the row. */
    private record Now(long millis) {}

    private final Clock clock;
    private final Map<String, Reading> others = new HashMap<>();
    private Instant anchor;
    private long anchorNanos;
    private Instant last;
    private long lastNanos;
    private long begun;
    private boolean othersExpected;
    private boolean fresh = true;
    private boolean confirmed;
    private boolean settling;
    private @Nullable ClockJump jump;

    /**
     * Creates a cluster clock that starts at the local wall clock time, until {@link #begin} is
     * called.
     */
    public ClusterTime(Clock clock) {
        this.clock = clock;
        this.anchorNanos = clock.nanos();
        this.anchor = clock.instant();
        this.last = anchor;
        this.lastNanos = anchorNanos;
        this.begun = anchorNanos;
    }

    /**
     * Starts a leader term, continuing from the stored time.
     *
     * @param othersExpected whether there are other masters to compare clocks with
     */
    public synchronized void begin(StoreView view, boolean othersExpected) {
        long nanos = clock.nanos();
        Instant wall = clock.instant();
        Instant replicated = read(view).orElse(wall);
        this.others.clear();
        this.begun = nanos;
        this.othersExpected = othersExpected;
        this.fresh = true;
        this.confirmed = false;
        this.jump = null;
        this.anchor = replicated;
        this.anchorNanos = nanos;
        this.last = replicated;
        this.lastNanos = nanos;
    }

    /** Returns the current monotonic time. */
    public long nanos() {
        return clock.nanos();
    }

    /** Returns the cluster time stored in a view, if any. */
    public static Optional<Instant> read(StoreView view) {
        return view.get(ROW)
                .map(StoreRow::value)
                .map(v -> Instant.ofEpochMilli(Json.read(v, Now.class).millis()));
    }

    /** Returns the current cluster time, which never decreases. */
    public synchronized Instant now() {
        long nanos = clock.nanos();
        Instant wall = clock.instant();
        Instant kept = anchor.plusNanos(nanos - anchorNanos);
        Optional<String> distrust = distrust(wall, kept, nanos);
        if (distrust.isEmpty()) {
            anchor = wall;
            anchorNanos = nanos;
            fresh = false;
        }
        settling = fresh && othersExpected && others.isEmpty() && !graceIsOver(nanos);
        jump =
                distrust.filter(why -> !settling)
                        .map(why -> new ClockJump(wall, kept, why))
                        .orElse(null);
        return advance(distrust.isEmpty() ? wall : kept, nanos);
    }

    /** Advances to the target, or runs at half speed until a target in the past catches up. */
    private Instant advance(Instant target, long nanos) {
        Instant slow = last.plusNanos((nanos - lastNanos) / 2);
        last = target.isBefore(slow) ? slow : target;
        lastNanos = nanos;
        return last;
    }

    private Optional<String> distrust(Instant wall, Instant kept, long nanos) {
        others.values().removeIf(r -> nanos - r.nanos() > READING_LASTS.toNanos());
        Duration step = Duration.between(kept, wall).abs();
        if (!others.isEmpty()) {
            Duration apart = apart(wall, nanos);
            boolean agree = apart.compareTo(MAX_BETWEEN_MASTERS) <= 0;
            confirmed &= !agree;
            if (!confirmed) {
                return agree
                        ? Optional.empty()
                        : Optional.of("differs from the other masters' by " + shown(apart));
            }
        }
        if (fresh) {
            return distrustAtStart(wall, kept, step, nanos);
        }
        Duration most = othersExpected ? MAX_BETWEEN_MASTERS : MAX_ALONE;
        return step.compareTo(most) <= 0
                ? Optional.empty()
                : Optional.of("stepped by " + shown(step));
    }

    /**
     * A forward clock jump is indistinguishable from downtime, so a clock ahead of the stored time
     * is trusted after the other masters have had time to report theirs.
     */
    private Optional<String> distrustAtStart(
            Instant wall, Instant kept, Duration step, long nanos) {
        boolean close = step.compareTo(MAX_BETWEEN_MASTERS) <= 0;
        boolean asked = !othersExpected || graceIsOver(nanos);
        boolean ahead = !wall.isBefore(kept) || step.compareTo(MAX_ALONE) <= 0;
        if (close || (asked && ahead)) {
            return Optional.empty();
        }
        return Optional.of(
                ahead
                        ? "is ahead of the last recorded time by " + shown(step)
                        : "is behind the last recorded time by " + shown(step));
    }

    private boolean graceIsOver(long nanos) {
        return nanos - begun >= GRACE.toNanos();
    }

    /**
     * Returns the smallest clock difference within which this master and others form a majority.
     */
    private Duration apart(Instant wall, long nanos) {
        List<Duration> sorted =
                others.values().stream()
                        .map(r -> r.wall().plusNanos(nanos - r.nanos()))
                        .map(other -> Duration.between(other, wall).abs())
                        .sorted()
                        .toList();
        return sorted.get((sorted.size() - 1) / 2);
    }

    /** Records another master's current wall clock time. */
    public synchronized void recordPeerTime(String master, Instant wall) {
        others.put(master, new Reading(wall, clock.nanos()));
    }

    /**
     * Returns whether, as of the last {@link #now}, a new leader term is still waiting for another
     * master's clock. Cluster time may lag until then.
     */
    public synchronized boolean settling() {
        return settling;
    }

    /** Returns the clock jump being ignored as of the last {@link #now}; empty while settling. */
    public synchronized Optional<ClockJump> jump() {
        return Optional.ofNullable(jump);
    }

    /**
     * Accepts the local wall clock on an administrator's request. Other masters' clocks are ignored
     * until they agree with it.
     */
    public synchronized void confirm() {
        anchor = clock.instant();
        anchorNanos = clock.nanos();
        fresh = false;
        confirmed = true;
        jump = null;
    }

    /** Returns the change that stores a cluster time. */
    public static RowMutation row(Instant time) {
        return new RowMutation.Put(ROW, Json.bytes(new Now(time.toEpochMilli())));
    }

    private static String shown(Duration step) {
        return step.toHours() >= 1 ? step.toHours() + " h" : step.toSeconds() + " s";
    }
}
