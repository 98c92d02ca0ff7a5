package dev.covey.master.elastic.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.elastic.ScalingPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ScalingSimulationTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private static List<ScalingSimulation.Change> play(String scaleBy, double... work) {
        List<ScalingSimulation.Demand> load = new ArrayList<>();
        for (int i = 0; i < work.length; i++) {
            load.add(new ScalingSimulation.Demand(Duration.ofMinutes(10L * i), work[i]));
        }
        ScalingPolicy policy = new ScalingPolicy(1, 10, 0.7, 0.2, scaleBy, 0, List.of());
        return new ScalingSimulation(policy).play(1, load, HOUR);
    }

    @Test
    void theSizeGrowsWithTheLoadAndShrinksAfterADelay() {
        List<ScalingSimulation.Change> changes = play("cpu", 0.3, 3, 0.3);
        assertThat(changes.getFirst().at()).isBetween(Duration.ofMinutes(10), Duration.ofMinutes(11));
        assertThat(changes)
                .extracting(ScalingSimulation.Change::size)
                .contains(6)
                .endsWith(1);
        assertThat(changes.getLast().at()).isGreaterThan(Duration.ofMinutes(25));
    }

    @Test
    void requestAndConnectionMetricsDetermineTheSize() {
        assertThat(play("requests:100", 400))
                .extracting(ScalingSimulation.Change::size)
                .startsWith(5, 8);
        assertThat(play("connections:10", 1)).isEmpty();
    }
}
