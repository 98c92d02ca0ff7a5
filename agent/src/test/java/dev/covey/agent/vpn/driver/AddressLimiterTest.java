package dev.covey.agent.vpn.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.time.FakeClock;
import dev.covey.wire.v1.InboundItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.UserItem;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class AddressLimiterTest {
    private final FakeClock clock = new FakeClock();
    private final AddressLimiter limiter = new AddressLimiter(clock);

    AddressLimiterTest() {
        limiter.assign(
                "user/1",
                Optional.of(Item.newBuilder()
                        .setUser(UserItem.newBuilder().setNumber(1).setAddressLimit(1))
                        .build()));
    }

    private List<Boolean> admit(String... addresses) {
        return Stream.of(addresses)
                .map(address -> limiter.admit(1, "a", InetAddress.ofLiteral(address)))
                .toList();
    }

    @Test
    void anIpv6NetworkIsOneAddressAndAnInactiveOneLosesItsPlace() {
        assertThat(admit("2001:db8::1", "2001:db8::2", "2001:db8:0:1::1")).containsExactly(true, true, false);
        IntStream.range(0, 100).forEach(i -> admit("192.0.2." + i));
        assertThat(limiter.report()).hasSize(9);
        clock.advance(Duration.ofSeconds(21));
        assertThat(admit("192.0.2.1", "2001:db8::1")).containsExactly(true, false);
    }

    @Test
    void aRefusalEndsWhenNoMasterRepeatsIt() {
        assertThat(admit("192.0.2.1")).containsExactly(true);
        limiter.refuse(limiter.report());
        clock.advance(Duration.ofSeconds(15));
        assertThat(admit("192.0.2.1")).containsExactly(false);
        clock.advance(Duration.ofSeconds(6));
        assertThat(admit("192.0.2.1")).containsExactly(true);
    }

    @Test
    void relayedInboundsAndUsersWithoutALimitAreNeitherLimitedNorReported() {
        limiter.assign(
                "inbound/a",
                Optional.of(Item.newBuilder()
                        .setInbound(InboundItem.newBuilder().setRelayed(true))
                        .build()));
        assertThat(admit("192.0.2.1", "192.0.2.2")).containsOnly(true);
        limiter.assign("inbound/a", Optional.empty());
        assertThat(admit("192.0.2.2", "192.0.2.1")).containsExactly(true, false);
        limiter.assign("user/1", Optional.empty());
        assertThat(admit("192.0.2.1")).containsOnly(true);
        assertThat(limiter.report()).isEmpty();
    }
}
