package dev.covey.runtime.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.time.FakeClock;
import java.net.InetAddress;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RateLimiterTest {

    private static final InetAddress CLIENT = InetAddress.ofLiteral("2001:db8::1");

    private final FakeClock clock = new FakeClock();
    private final RateLimiter limiter = RateLimiter.perSecond(2, 10, clock);

    @Test
    void aNetworkGetsItsBurstAndThenItsRate() {
        assertThat(limiter.tryAcquire(CLIENT, 10)).isTrue();
        assertThat(limiter.tryAcquire(InetAddress.ofLiteral("2001:db8::2"), 1)).isFalse();
        assertThat(limiter.tryAcquire(InetAddress.ofLiteral("2001:db8:0:1::1"), 1))
                .isTrue();
        clock.advance(Duration.ofSeconds(1));
        assertThat(limiter.tryAcquire(CLIENT, 3)).isFalse();
        assertThat(limiter.tryAcquire(CLIENT, 2)).isTrue();
    }

    @Test
    void refundsFillTheBucketButNotBeyondItsBurst() {
        assertThat(limiter.tryAcquire(CLIENT, 10)).isTrue();
        limiter.refund(CLIENT, 100);
        assertThat(limiter.tryAcquire(CLIENT, 10)).isTrue();
        assertThat(limiter.tryAcquire(CLIENT, 1)).isFalse();
    }
}
