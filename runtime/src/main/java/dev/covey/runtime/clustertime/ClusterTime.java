package dev.covey.runtime.clustertime;

import dev.covey.model.StoredAt;
import dev.covey.runtime.store.RowMutation;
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
 * Provides cluster time on a master: a wall clock that ignores implausible jumps, and goes backwards only when an
 * administrator sets it. Thread-safe.
 */
public final class ClusterTime {
    /** The row that carries the last reading. */
    public static final String ROW = "t/now";

    /** The row that changes whenever an administrator sets the time. */
    private static final String SETTING_ROW = "t/set";

    /** The largest jump that a clock may make without another clock to confirm it. */
    public static final Duration MAX_UNCONFIRMED_JUMP = Duration.ofHours(1);

    private static final Duration MAX_BETWEEN_MASTERS = Duration.ofSeconds(60);

    private static final Duration READING_LASTS = Duration.ofSeconds(60);
    private static final Duration GRACE = Duration.ofSeconds(30);

    /** Another master's wall clock time, with the local monotonic time at which it was received. */
    private record Reading(Instant wall, long nanos) {}

    /** The stored form of the row. */
    @StoredAt(ROW)
    private record Now(long millis) {}

    /**
     * A cluster time that a master has seen. An idle cluster stores none, so only this tells how long the master was
     * down.
     *
     * @param setting identifies when an administrator last set the time, which voids older marks
     */
    @StoredAt("file/time")
    public record Mark(Instant time, long setting) {}

    private enum Role {
        STARTING,
        FOLLOWING,
        LEADING
    }

    private final Clock clock;
    private final Map<String, Reading> others = new HashMap<>();
    private final Map<String, Reading> workers = new HashMap<>();
    private Role role = Role.STARTING;
    private @Nullable Mark known;
    private long knownNanos;
    private long setting;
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

    /** Creates a cluster clock that starts at the local wall clock time, until {@link #begin} is called. */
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
        this.setting = setting(view);
        if (known != null && known.setting() == setting) {
            Instant seen = known.time().plusNanos(nanos - knownNanos);
            replicated = seen.isAfter(replicated) ? seen : replicated;
        }
        this.role = Role.LEADING;
        this.others.clear();
        this.workers.clear();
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

    /** Ends a leader term. */
    public synchronized void end() {
        role = Role.STARTING;
    }

    /** Continues from the mark that this master saved before it stopped. Call it before {@link #begin}. */
    public synchronized void resume(Mark mark) {
        known = mark;
        knownNanos = clock.nanos();
        setting = mark.setting();
        moveTo(mark.time());
    }

    /** Makes a standby go by the active master's time and not by its own clock. Does nothing in a leader term. */
    public synchronized void follow(Instant active, StoreView view) {
        if (role != Role.LEADING) {
            resume(new Mark(active, setting(view)));
            role = Role.FOLLOWING;
            jump = null;
        }
    }

    private void moveTo(Instant time) {
        anchor = time;
        anchorNanos = clock.nanos();
        last = time;
        lastNanos = anchorNanos;
    }

    /** Returns the mark to save for {@link #resume}; empty while this master does not know the time. */
    public synchronized Optional<Mark> mark() {
        Instant now = now();
        if (role == Role.STARTING || (role == Role.LEADING && settling)) {
            return Optional.empty();
        }
        known = new Mark(now, setting);
        knownNanos = clock.nanos();
        return Optional.of(known);
    }

    private static long setting(StoreView view) {
        return view.get(SETTING_ROW).map(row -> row.decode(Now.class).millis()).orElse(0L);
    }

    /** Returns the local clock. */
    public Clock clock() {
        return clock;
    }

    /** Returns the current monotonic time. */
    public long nanos() {
        return clock.nanos();
    }

    /** Returns the cluster time stored in a view, if any. */
    public static Optional<Instant> read(StoreView view) {
        return view.get(ROW)
                .map(row -> Instant.ofEpochMilli(row.decode(Now.class).millis()));
    }

    /** Returns the current cluster time, which only {@link #set} decreases on the active master. */
    public synchronized Instant now() {
        long nanos = clock.nanos();
        Instant wall = clock.instant();
        Instant kept = anchor.plusNanos(nanos - anchorNanos);
        if (role == Role.FOLLOWING) {
            return kept;
        }
        Optional<String> distrust = distrust(wall, kept, nanos).or(() -> farBehind(wall, kept));
        if (distrust.isEmpty()) {
            anchor = wall;
            anchorNanos = nanos;
            fresh = false;
        }
        settling = fresh && (othersExpected || wall.isAfter(kept)) && others.isEmpty() && !graceIsOver(nanos);
        jump = distrust.filter(why -> !settling)
                .map(why -> new ClockJump(wall, kept, why))
                .orElse(null);
        return advance(distrust.isEmpty() ? wall : kept, nanos);
    }

    /** However many clocks agree, going back undoes decisions, so an administrator must ask for it. */
    private static Optional<String> farBehind(Instant wall, Instant kept) {
        return Optional.of(Duration.between(wall, kept))
                .filter(behind -> behind.compareTo(MAX_UNCONFIRMED_JUMP) > 0)
                .map(behind -> "is behind cluster time by " + shown(behind));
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
            Duration apart = apart(others, wall, nanos);
            boolean agree = apart.compareTo(MAX_BETWEEN_MASTERS) <= 0;
            confirmed &= !agree;
            if (!confirmed) {
                return agree ? Optional.empty() : Optional.of("differs from the other masters' by " + shown(apart));
            }
        }
        if (fresh) {
            return distrustAtStart(wall, kept, step, nanos);
        }
        Duration most = othersExpected ? MAX_BETWEEN_MASTERS : MAX_UNCONFIRMED_JUMP;
        return step.compareTo(most) <= 0 || isVouchedFor(wall, nanos)
                ? Optional.empty()
                : Optional.of("stepped by " + shown(step));
    }

    /**
     * One clock cannot tell a forward jump from downtime, so a long gap needs a second opinion. A master without a mark
     * is new or restored and has nothing to measure a gap from.
     */
    private Optional<String> distrustAtStart(Instant wall, Instant kept, Duration step, long nanos) {
        boolean close = step.compareTo(MAX_BETWEEN_MASTERS) <= 0;
        boolean asked = !othersExpected || graceIsOver(nanos);
        boolean ahead = wall.isAfter(kept);
        if (close
                || (asked
                        && (step.compareTo(MAX_UNCONFIRMED_JUMP) <= 0
                                || (ahead && (known == null || isVouchedFor(wall, nanos)))))) {
            return Optional.empty();
        }
        return Optional.of((ahead ? "is ahead of" : "is behind") + " the last recorded time by " + shown(step));
    }

    /** Returns whether NTP or most workers confirm the wall clock. */
    private boolean isVouchedFor(Instant wall, long nanos) {
        workers.values().removeIf(r -> nanos - r.nanos() > READING_LASTS.toNanos());
        return clock.isSynchronized()
                || (!workers.isEmpty() && apart(workers, wall, nanos).compareTo(MAX_BETWEEN_MASTERS) <= 0);
    }

    private boolean graceIsOver(long nanos) {
        return nanos - begun >= GRACE.toNanos();
    }

    /** Returns the smallest clock difference within which this master and others form a majority. */
    private static Duration apart(Map<String, Reading> readings, Instant wall, long nanos) {
        List<Duration> sorted = readings.values().stream()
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

    /** Records a worker's current wall clock time, which counts where no other master reports. */
    public synchronized void recordWorkerTime(String worker, Instant wall) {
        workers.put(worker, new Reading(wall, clock.nanos()));
    }

    /**
     * Returns whether, as of the last {@link #now}, a new leader term is still waiting for another clock. Cluster time
     * may lag until then.
     */
    public synchronized boolean settling() {
        return settling;
    }

    /** Returns the clock jump being ignored as of the last {@link #now}; empty while settling. */
    public synchronized Optional<ClockJump> jump() {
        return Optional.ofNullable(jump);
    }

    /**
     * Sets cluster time to the local wall clock, forwards or backwards. Other masters' clocks are ignored until they
     * agree with it.
     *
     * @return the change that the caller must commit
     */
    public synchronized RowMutation.Put set() {
        moveTo(clock.instant());
        setting = anchor.toEpochMilli();
        fresh = false;
        confirmed = true;
        jump = null;
        return new RowMutation.Put(SETTING_ROW, new Now(setting));
    }

    /** Returns the change that stores a cluster time. */
    public static RowMutation row(Instant time) {
        return new RowMutation.Put(ROW, new Now(time.toEpochMilli()));
    }

    private static String shown(Duration step) {
        if (step.toDays() >= 2) {
            return step.toDays() + " d";
        }
        return step.toHours() >= 1 ? step.toHours() + " h" : step.toSeconds() + " s";
    }
}
