package dev.covey.master.vpn.devices;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.time.FakeClock;
import dev.covey.wire.v1.UserAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class AddressArbiterTest {
    private final FakeClock clock = new FakeClock();
    private int limit = 2;
    private final AddressArbiter arbiter =
            new AddressArbiter(clock::nanos, (_, node) -> node.equals("foreign") ? 0 : limit, _ -> {});

    /** Addresses that start with "waiting" are refused by their worker already. */
    private List<String> refused(String node, String... addresses) {
        var reported = Stream.of(addresses)
                .map(address -> UserAddress.newBuilder()
                        .setUser(1)
                        .setAddress(address)
                        .setRefused(address.startsWith("waiting"))
                        .build())
                .toList();
        return arbiter.refused(node, reported).stream()
                .map(UserAddress::getAddress)
                .toList();
    }

    @Test
    void theFirstAddressesOnAnyOfTheUsersWorkersKeepTheirPlaces() {
        assertThat(refused("foreign", "x", "y")).isEmpty();
        assertThat(refused("w1", "a")).isEmpty();
        assertThat(refused("w2", "a", "b", "c")).containsExactly("c");
        limit = 1;
        assertThat(refused("w2", "b", "a")).containsExactly("b");
    }

    @Test
    void aWaitingAddressGetsAPlaceWhenItsHolderLeavesButNotByAChangeOfMaster() {
        limit = 1;
        assertThat(refused("w2", "waiting")).hasSize(1);
        for (int second = 0; second < 15; second++) {
            assertThat(refused("w1", "a")).isEmpty();
            clock.advance(Duration.ofSeconds(1));
            arbiter.everySecond();
            assertThat(refused("w2", "waiting")).hasSize(1);
        }
        clock.advance(Duration.ofSeconds(10));
        arbiter.everySecond();
        assertThat(refused("w2", "waiting")).isEmpty();
    }
}
