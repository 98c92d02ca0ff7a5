package dev.covey.master.cluster.addresses;

import dev.covey.runtime.time.Clock;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Limits UDP responses to {@link #MOST} a second for each client network, to mitigate reflection attacks. For one
 * thread.
 */
final class ResponseRateLimiter {

    /** Responses per second per network (IPv4 /24, IPv6 /56). */
    static final int MOST = 50;

    /** Full responses per second overall; further clients are redirected to TCP. */
    static final int MAX_IN_TOTAL = 2_000;

    /** Networks share counters by a hash, so that forged senders cannot fill a table. */
    private static final int COUNTER_BITS = 14;

    private static final long FIBONACCI_HASH = 0x9E3779B97F4A7C15L;
    private static final long SECOND = 1_000_000_000L;
    private static final int HOST_OF_IPV4 = 8;
    private static final int HOST_OF_IPV6 = 8;

    private final Clock clock;
    private final int[] asked = new int[1 << COUNTER_BITS];
    private int answered;
    private long began;

    ResponseRateLimiter(Clock clock) {
        this.clock = clock;
        this.began = clock.nanos();
    }

    /** How to respond to a query under the rate limit. */
    enum Due {
        ANSWER,
        /** A truncated response no larger than the query; real clients retry over TCP. */
        HINT,
        NOTHING
    }

    Due due(InetAddress asking) {
        if (clock.nanos() - began >= SECOND) {
            began = clock.nanos();
            Arrays.fill(asked, 0);
            answered = 0;
        }
        int count = ++asked[(int) ((network(asking) * FIBONACCI_HASH) >>> (Long.SIZE - COUNTER_BITS))];
        if (count <= MOST && answered < MAX_IN_TOTAL) {
            answered++;
            return Due.ANSWER;
        }
        return count <= 2 * MOST ? Due.HINT : Due.NOTHING;
    }

    private static long network(InetAddress address) {
        ByteBuffer bytes = ByteBuffer.wrap(address.getAddress());
        return address instanceof Inet4Address ? bytes.getInt() >>> HOST_OF_IPV4 : bytes.getLong() >>> HOST_OF_IPV6;
    }
}
