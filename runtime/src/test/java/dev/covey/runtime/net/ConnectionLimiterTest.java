package dev.covey.runtime.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionLimiterTest {

    private final ConnectionLimiter limiter = new ConnectionLimiter(4, 2);
    private final List<String> closed = new ArrayList<>();

    private ConnectionLimiter.Permit connect(String address) {
        return limiter.admit(InetAddress.ofLiteral(address), () -> closed.add(address));
    }

    @Test
    void aNetworkOverItsLimitLosesItsOldestConnection() {
        List.of("2001:db8:0:1::1", "2001:db8::1", "2001:db8::2", "2001:db8::3").forEach(this::connect);
        assertThat(closed).containsExactly("2001:db8::1");
    }

    @Test
    void aFullListenerEvictsFromTheLargestNetworkAndThenTheOldest() {
        List.of("192.0.2.1", "192.0.2.2", "192.0.2.2", "192.0.2.3", "192.0.2.4", "192.0.2.5")
                .forEach(this::connect);
        assertThat(closed).containsExactly("192.0.2.2", "192.0.2.1");
        assertThat(limiter.size()).isEqualTo(4);
    }

    @Test
    void aReleasedConnectionIsNeitherCountedNorClosed() {
        ConnectionLimiter.Permit permit = connect("192.0.2.1");
        connect("192.0.2.1");
        permit.release();
        permit.release();
        connect("192.0.2.1");
        assertThat(closed).isEmpty();
        assertThat(limiter.size()).isEqualTo(2);
    }
}
