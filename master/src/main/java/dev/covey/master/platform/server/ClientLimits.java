package dev.covey.master.platform.server;

import dev.covey.runtime.net.ConnectionLimiter;
import dev.covey.runtime.net.RateLimiter;
import dev.covey.runtime.time.Clock;
import java.util.concurrent.Semaphore;

/** The limiters that all connections of one listener share. Thread-safe. */
final class ClientLimits {

    final HttpLimits bounds;
    final ListenerPolicy policy;
    final Clock clock;

    // A connection moves through these three groups and can displace only those of its own group.
    final ConnectionLimiter silent;
    final ConnectionLimiter anonymous;
    final ConnectionLimiter authenticated;

    /** Counts anonymous requests in progress, because one HTTP/2 connection carries many. */
    final ConnectionLimiter requests;

    /** Counts the HTTP/2 frames of open anonymous streams, each of which may hold 16 KiB. */
    final ConnectionLimiter frames;

    /** Also counts handlers that still wait for the store after their connection was evicted. */
    final Semaphore handlers;

    final RateLimiter connectionRate;
    final RateLimiter requestRate;

    /** Covers whatever no other limit counts, such as TLS key updates and window updates. */
    final RateLimiter byteRate;

    ClientLimits(HttpLimits limits, ListenerPolicy policy, Clock clock) {
        this.policy = policy;
        this.bounds = limits;
        this.clock = clock;
        int total = limits.connections();
        silent = new ConnectionLimiter(total, limits.perNetwork());
        anonymous = new ConnectionLimiter(total, limits.perNetwork());
        authenticated = new ConnectionLimiter(total, total);
        requests = new ConnectionLimiter(total, limits.perNetwork());
        frames = new ConnectionLimiter(2 * total, 2 * limits.perNetwork());
        handlers = new Semaphore(2 * total);
        connectionRate = RateLimiter.forConnections(clock);
        requestRate = RateLimiter.perSecond(100, 1000, clock);
        byteRate = RateLimiter.perSecond(128 << 10, 2 << 20, clock);
    }
}
