package dev.covey.agent.guests.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.platform.host.HostNetworks;
import dev.covey.model.net.CidrBlock;
import dev.covey.runtime.time.FakeClock;
import dev.covey.wire.v1.Master;
import dev.covey.wire.v1.Masters;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NetworkGuardTest {

    private static final String RANGE = "10.50.0.0/24";

    private final FakeClock clock = new FakeClock();
    private List<CidrBlock> subnets = List.of(CidrBlock.parse("10.20.0.5/24"));
    private boolean inTouch = true;
    private final NetworkGuard guard = new NetworkGuard(
            () -> new HostNetworks(subnets, List.of(), List.of(CidrBlock.parse("10.30.0.53"))),
            () -> Masters.newBuilder()
                    .addMasters(Master.newBuilder().addAddresses("10.40.0.1:8442"))
                    .build(),
            () -> inTouch,
            clock);

    @ParameterizedTest
    @CsvSource({
        "10.20.0.128/25, own subnet",
        "10.20.0.0/16, own subnet",
        "10.30.0.0/24, name server",
        "10.40.0.0/24, of a master"
    })
    void aRangeWithAnythingThatTheWorkerNeedsIsNotSetUp(String range, String reason) {
        assertThat(guard.objection(range).orElseThrow()).contains(reason);
        assertThat(guard.objection(RANGE)).isEmpty();
    }

    @Test
    void aLaterOverlapIsUndoneOnlyIfItCutsTheWorkerOffAndUntilItEnds() {
        inTouch = false;
        assertThat(isUndoneAfter(60)).as("the masters are merely down").isFalse();
        inTouch = true;
        subnets = List.of(CidrBlock.parse("10.50.0.5/24"));
        assertThat(isUndoneAfter(60)).as("the overlap does no harm").isFalse();

        inTouch = false;
        assertThat(isUndoneAfter(10)).as("a change of master").isFalse();
        assertThat(isUndoneAfter(10)).isTrue();
        inTouch = true;
        assertThat(isUndoneAfter(60)).as("it would cut the worker off again").isTrue();

        subnets = List.of();
        assertThat(isUndoneAfter(10)).isFalse();
    }

    private boolean isUndoneAfter(int seconds) {
        clock.advance(Duration.ofSeconds(seconds));
        return guard.isUndone(RANGE);
    }
}
