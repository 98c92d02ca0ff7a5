package dev.covey.runtime.net;

import dev.covey.runtime.time.Clock;
import java.net.InetAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * A token bucket for each {@link ClientNetwork}. It remembers a bounded number of networks and forgets the least
 * recently seen first. Thread-safe.
 */
public final class RateLimiter {

    private static final int MAX_NETWORKS = 4096;

    private final long nanosPerToken;
    private final long burstNanos;
    private final Clock clock;

    /** Holds the monotonic time at which each bucket is full again. */
    private final SequencedMap<ClientNetwork, Long> fullAt = new LinkedHashMap<>(16, 0.75f, true);

    /** Creates buckets that hold {@code burst} tokens and gain one in each {@code interval}. */
    public RateLimiter(Duration interval, int burst, Clock clock) {
        this.nanosPerToken = interval.toNanos();
        this.burstNanos = burst * nanosPerToken;
        this.clock = clock;
    }

    /** Creates buckets that hold {@code burst} tokens and gain {@code rate} in each second. */
    public static RateLimiter perSecond(int rate, int burst, Clock clock) {
        return new RateLimiter(Duration.ofSeconds(1).dividedBy(rate), burst, clock);
    }

    /** Creates the limit on new connections, one token each, that all listeners use. */
    public static RateLimiter forConnections(Clock clock) {
        return perSecond(20, 200, clock);
    }

    /** Takes tokens from the network's bucket; takes none and returns false if it has too few. */
    public synchronized boolean tryAcquire(InetAddress from, int tokens) {
        ClientNetwork network = ClientNetwork.of(from);
        long now = clock.nanos();
        long debt = Math.max(0, fullAt.getOrDefault(network, now) - now) + tokens * nanosPerToken;
        if (debt > burstNanos) {
            return false;
        }
        fullAt.put(network, now + debt);
        if (fullAt.size() > MAX_NETWORKS) {
            fullAt.pollFirstEntry();
        }
        return true;
    }

    /** Returns tokens to the bucket, for a client that has authenticated since it took them. */
    public synchronized void refund(InetAddress from, int tokens) {
        fullAt.computeIfPresent(ClientNetwork.of(from), (_, at) -> at - tokens * nanosPerToken);
    }
}
