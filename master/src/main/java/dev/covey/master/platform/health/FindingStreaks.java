package dev.covey.master.platform.health;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Measures for how long findings have lasted. A short gap, as between two crashes, ends no streak. For one thread. */
final class FindingStreaks {
    private static final Duration MAX_GAP = Duration.ofSeconds(12);

    private record Streak(Instant first, Instant last) {}

    private final Map<String, Streak> streaks = new HashMap<>();

    /** Ends the streaks that were not continued in time. */
    void expire(Instant now) {
        streaks.values()
                .removeIf(streak -> Duration.between(streak.last(), now).abs().compareTo(MAX_GAP) > 0);
    }

    /** Continues or begins a streak, and returns when it began. */
    Instant extend(String row, Instant now) {
        return streaks.merge(row, new Streak(now, now), (old, _) -> new Streak(old.first(), now))
                .first();
    }
}
