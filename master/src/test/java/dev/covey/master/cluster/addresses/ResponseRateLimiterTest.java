package dev.covey.master.cluster.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.time.FakeClock;
import java.net.InetAddress;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ResponseRateLimiterTest {

    @Test
    void manyForgedSendersCostFewAnswersAndSendRealClientsToTcp() {
        ResponseRateLimiter limiter = new ResponseRateLimiter(new FakeClock());
        long answered = IntStream.range(0, 20_000)
                .mapToObj(i -> InetAddress.ofLiteral("10." + i / 256 + "." + i % 256 + ".1"))
                .map(limiter::due)
                .filter(ResponseRateLimiter.Due.ANSWER::equals)
                .count();
        assertThat(answered).isEqualTo(ResponseRateLimiter.MAX_IN_TOTAL);
        assertThat(limiter.due(InetAddress.ofLiteral("192.0.2.1"))).isEqualTo(ResponseRateLimiter.Due.HINT);
    }
}
