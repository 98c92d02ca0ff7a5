package dev.covey.master.platform.auth;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.net.ClientNetwork;
import dev.covey.runtime.task.ExponentialBackoff;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Slows down password guessing: after five failures, each further failure doubles the wait. Failures are counted for
 * each pair of account and network, so an unauthenticated client cannot lock out anybody in another network. The
 * throttle remembers a bounded number of the latest clients. Thread-safe.
 */
public final class LoginThrottle {

    /** The hashing pool cannot fail this many logins before an entry expires anyway. */
    private static final int MAX_ENTRIES = 5_000;

    private static final int FREE_FAILURES = 5;
    private static final Duration FIRST_WAIT = Duration.ofSeconds(1);

    private final Clock clock;
    private final ExponentialBackoff waits;
    private final Duration expiry;
    private final SequencedMap<Source, Failures> bySource = new LinkedHashMap<>();
    private final SequencedMap<ClientNetwork, Failures> byNetwork = new LinkedHashMap<>();
    private final SequencedMap<Source, Boolean> succeeded = new LinkedHashMap<>();

    private record Source(String account, ClientNetwork network) {}

    private record Failures(int count, long lastNanos) {}

    /** Measures waits with the monotonic clock. */
    public LoginThrottle(Clock clock) {
        this(clock, Duration.ofSeconds(512), Duration.ofMinutes(15));
    }

    private LoginThrottle(Clock clock, Duration longestWait, Duration expiry) {
        this.clock = clock;
        this.waits = new ExponentialBackoff(FIRST_WAIT, longestWait);
        this.expiry = expiry;
    }

    /** Returns a throttle for codes of six digits, which allows some thirty guesses a week. */
    public static LoginThrottle forCodes(Clock clock) {
        return new LoginThrottle(clock, Duration.ofHours(18), Duration.ofDays(7));
    }

    /** Refuses an attempt that comes too early after failures, with {@code too_many_logins}. */
    public synchronized void check(String account, ClientNetwork network) {
        Failures failures = recent(bySource, new Source(account, network));
        if (failures.count() < FREE_FAILURES) {
            return;
        }
        Duration left = waits.withoutJitter(failures.count() - FREE_FAILURES).minus(clock.since(failures.lastNanos()));
        if (left.isPositive()) {
            throw new ProblemException(new Problem.LimitReached(
                    "too_many_logins", "Too many failed logins. Try again in %d s.".formatted(left.toSeconds() + 1)));
        }
    }

    /**
     * Returns an attempt's rank in the {@link PasswordHashingPool}: the first if the account has logged in from this
     * network before, and otherwise the number of the network's failures.
     */
    public synchronized int rank(String account, ClientNetwork network) {
        return succeeded.containsKey(new Source(account, network))
                ? PasswordHashingPool.FIRST
                : recent(byNetwork, network).count();
    }

    /** Records a wrong password. */
    public synchronized void failed(String account, ClientNetwork network) {
        countFailure(bySource, new Source(account, network));
        countFailure(byNetwork, network);
    }

    /** Records a right password. */
    public synchronized void succeeded(String account, ClientNetwork network) {
        Source source = new Source(account, network);
        bySource.remove(source);
        remember(succeeded, source, true);
    }

    private <K> void countFailure(SequencedMap<K, Failures> table, K key) {
        remember(table, key, new Failures(recent(table, key).count() + 1, clock.nanos()));
    }

    private <K> Failures recent(SequencedMap<K, Failures> table, K key) {
        Failures known = table.get(key);
        return known == null || clock.since(known.lastNanos()).compareTo(expiry) > 0 ? new Failures(0, 0) : known;
    }

    private static <K, V> void remember(SequencedMap<K, V> table, K key, V value) {
        table.putLast(key, value);
        if (table.size() > MAX_ENTRIES) {
            table.pollFirstEntry();
        }
    }
}
