package dev.covey.master.cluster.membership.ssh;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Holds credentials in memory until their operation starts. Each can be taken once and expires after ten minutes.
 * Thread-safe.
 */
public final class PendingSshCredentials {

    private static final Duration KEPT = Duration.ofMinutes(10);
    private static final int MOST = 256;

    private record Kept(SshCredentials credentials, long since) {}

    private final Map<String, Kept> byOperation = new LinkedHashMap<>();
    private final LongSupplier nanos;

    /** Creates an empty holder that uses this monotonic nanosecond clock. */
    public PendingSshCredentials(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Stores an operation's credentials, evicting the oldest when full. */
    public synchronized void keep(String operation, SshCredentials credentials) {
        sweep();
        byOperation.put(operation, new Kept(credentials, nanos.getAsLong()));
    }

    /**
     * Returns and removes an operation's credentials.
     *
     * @throws ProblemException if they are gone
     */
    public synchronized SshCredentials take(String operation) {
        sweep();
        Kept kept = byOperation.remove(operation);
        if (kept == null) {
            throw new ProblemException(new Problem.Failed(
                    "credentials_gone",
                    "The credentials are no longer available: Covey keeps them in memory"
                            + " for one attempt only. Enter them again."));
        }
        return kept.credentials();
    }

    private void sweep() {
        long now = nanos.getAsLong();
        Iterator<Kept> oldest = byOperation.values().iterator();
        while (oldest.hasNext()) {
            Kept kept = oldest.next();
            if (now - kept.since() < KEPT.toNanos() && byOperation.size() < MOST) {
                return;
            }
            oldest.remove();
        }
    }
}
