package dev.covey.master.platform.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.platform.metrics.NodeMetrics.Beat;
import dev.covey.master.platform.metrics.NodeMetrics.InboundMetrics;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterMetricsTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private final ClusterMetrics metrics = new ClusterMetrics();

    private static Beat beat(String node, long second, String inbound, Long... users) {
        NodeMetrics figures = new NodeMetrics(
                node,
                0.5,
                1,
                2,
                3,
                4,
                5,
                6,
                users.length,
                START.plusSeconds(second),
                Optional.empty(),
                List.of(new InboundMetrics(inbound, users.length, 7)),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty());
        return new Beat(figures, Set.of(users), Map.of(inbound, Set.of(users)), Optional.empty());
    }

    @Test
    void aUserOnSeveralInboundsCountsOnce() {
        metrics.update(beat("a", 0, "i1", 1L, 2L));
        metrics.update(beat("b", 0, "i2", 2L, 3L));
        metrics.update(beat("c", 0, "other", 4L));

        assertThat(metrics.onlineOn(List.of("i1", "i2"))).isEqualTo(3);
    }

    @Test
    void newMetricsReplaceOlderOnes() {
        metrics.update(beat("a", 0, "i1", 1L));
        metrics.update(beat("a", 1, "i2", 2L, 3L));

        assertThat(metrics.latest("a")).map(NodeMetrics::online).contains(2);
        assertThat(metrics.inbound("i1")).isEmpty();
        assertThat(metrics.inbound("i2")).map(InboundMetrics::online).contains(2);
    }

    @Test
    void aUserOnTwoNodesCountsAsOnlineOnce() {
        metrics.update(beat("a", 0, "i1", 1L, 2L));
        metrics.update(beat("b", 0, "i2", 2L, 3L));

        assertThat(metrics.online()).containsExactlyInAnyOrder(1L, 2L, 3L);
    }

    @Test
    void theHistoryIsBoundedAndHasAPointEveryFiveSeconds() {
        for (int second = 0; second < 2000; second++) {
            metrics.update(beat("a", second, "i1"));
        }

        assertThat(metrics.history("a")).hasSize(120);
        assertThat(metrics.history("a").getLast().at()).isEqualTo(START.plusSeconds(1995));
    }

    @Test
    void aRemovedNodeHasNoMetrics() {
        metrics.update(beat("a", 0, "i1", 1L));
        metrics.remove("a");

        assertThat(metrics.latest()).isEmpty();
        assertThat(metrics.online()).isEmpty();
        assertThat(metrics.inbound("i1")).isEmpty();
    }
}
