package dev.covey.agent.platform.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.platform.report.StatusReporter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PlannedDepartureTest {

    /** The default lease has 20 s, and a virtual machine is killed at its end. */
    @ParameterizedTest
    @CsvSource({"true, 3", "false, 0"})
    void aMachineWithoutAMasterStopsItsInstancesWellWithinTheirLeases(boolean singletons, long expectedSeconds) {
        AtomicLong seconds = new AtomicLong();
        List<Long> stoppedAt = new ArrayList<>();
        PlannedDeparture departure = new PlannedDeparture(new StatusReporter(), () -> false, () -> singletons)
                .ofMachine(() -> stoppedAt.add(seconds.get()));

        while (!departure.advance(() -> Duration.ofSeconds(seconds.get()).toNanos())) {
            seconds.incrementAndGet();
        }

        assertThat(stoppedAt).containsExactly(expectedSeconds);
        assertThat(seconds).as("the end of the departure").hasValue(expectedSeconds);
    }

    /** Without a master its replicas would stop while the load balancers still send requests to them. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEvacuationOutlastsAChangeOfMaster(boolean singletons) {
        AtomicLong seconds = new AtomicLong();
        List<Long> stoppedAt = new ArrayList<>();
        BooleanSupplier connected = () -> seconds.get() < 2 || (seconds.get() >= 7 && seconds.get() <= 10);
        PlannedDeparture departure = new PlannedDeparture(new StatusReporter(), connected, () -> singletons)
                .ofMachine(() -> stoppedAt.add(seconds.get()));

        while (!departure.advance(() -> Duration.ofSeconds(seconds.get()).toNanos())) {
            seconds.incrementAndGet();
        }

        assertThat(stoppedAt).as("7 s after the masters have gone for good").containsExactly(17L);
    }
}
