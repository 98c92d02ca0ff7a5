package dev.covey.master.cluster.membership.connectivity;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits how many reachability checks each join string may request in a minute. Tracks the most recently used join
 * strings. Thread-safe.
 */
final class DialBackRateLimiter {

    static final int A_MINUTE = 20;

    private static final Duration WINDOW = Duration.ofMinutes(1);
    private static final int MOST = 1000;

    private final Clock clock;
    private final Map<String, Window> windows = new LinkedHashMap<>(16, 0.75f, true);

    private record Window(long since, int count) {}

    DialBackRateLimiter(Clock clock) {
        this.clock = clock;
    }

    /** Counts a check; throws if the limit is exceeded. */
    synchronized void take(String joinString) {
        long now = clock.nanos();
        Window known = windows.get(joinString);
        Window next = known == null || now - known.since() > WINDOW.toNanos()
                ? new Window(now, 1)
                : new Window(known.since(), known.count() + 1);
        if (next.count() > A_MINUTE) {
            throw new ProblemException(new Problem.LimitReached(
                    "too_many_checks",
                    "One join string allows at most %d checks a minute. Wait a minute.".formatted(A_MINUTE)));
        }
        windows.put(joinString, next);
        if (windows.size() > MOST) {
            windows.remove(windows.keySet().iterator().next());
        }
    }
}
