package dev.covey.master.elastic.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.master.platform.metrics.TimeSeriesArchive;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.RolloutPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ElasticMetricsTest {
    private final ElasticFixture web = new ElasticFixture(2).with(2, 2, "one", RolloutPolicy.LAZY);

    private List<ElasticMetricsView.Point> points() {
        var archive = new TimeSeriesArchive(web.bench.store, web.metrics.series(), web.bench.clock);
        return ElasticMetrics.view(archive.read(ElasticFixture.WEB, Duration.ofHours(1)))
                .points();
    }

    @Test
    void theHistoryHasTheSizeTheLoadAndTheSumOfAllBalancersWhileTheyReport() {
        web.work = 1;
        web.pass(120);
        for (var balancer : web.bench.resources().list(ElasticKinds.LOAD_BALANCER)) {
            var traffic = List.of(new NodeMetrics.BalancerMetrics(balancer.id(), 30, 2));
            var figures = new NodeMetrics(
                    balancer.spec().node(),
                    0,
                    0,
                    0,
                    0,
                    0,
                    0,
                    0,
                    0,
                    web.bench.clock.instant(),
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    traffic,
                    Optional.empty());
            web.metrics.update(new NodeMetrics.Beat(figures, Set.of()));
        }
        web.pass(60);

        assertThat(points().getFirst().load()).isEmpty();
        assertThat(points())
                .anySatisfy(point -> assertThat(point)
                        .isEqualTo(new ElasticMetricsView.Point(
                                point.at(), 2, 2, Optional.of(0.5), Optional.of(60.0), Optional.of(4.0))));
        assertThat(points().getLast().requestsPerSecond()).isEmpty();
    }
}
