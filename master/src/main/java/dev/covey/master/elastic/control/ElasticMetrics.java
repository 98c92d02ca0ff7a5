package dev.covey.master.elastic.control;

import dev.covey.master.elastic.autoscaler.LoadSample;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.metrics.NodeMetrics.BalancerMetrics;
import dev.covey.master.platform.metrics.TimeSeriesArchive;
import dev.covey.master.platform.metrics.TimeSeriesStore;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.elastic.LoadBalancerSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;

/** Records and returns the size, load and traffic of elastic clusters over time. Safe for use by many threads. */
public record ElasticMetrics(ClusterMetrics metrics) {
    private static final String DESIRED = "desired";
    private static final String HEALTHY = "healthy";
    private static final String LOAD = "load";
    private static final String REQUESTS = "requests";
    private static final String ERRORS = "errors";

    /** A node keeps its latest heartbeat until it is lost, but its rates are not current for so long. */
    private static final Duration MAX_AGE = Duration.ofSeconds(15);

    /** Records a cluster's size, the load that its autoscaler sees now, and the traffic of its load balancers. */
    void sample(
            String cluster,
            ElasticState state,
            List<LoadSample> loads,
            List<Resource<LoadBalancerSpec, NoStatus>> balancers,
            Instant now) {
        Map<String, Double> values = new HashMap<>();
        values.put(DESIRED, (double) state.size());
        values.put(HEALTHY, (double) state.healthy());
        loads.stream()
                .filter(load -> load.ago().isZero() && load.heard() > 0)
                .forEach(load -> values.put(LOAD, load.share()));
        List<BalancerMetrics> traffic = balancers.stream()
                .flatMap(balancer ->
                        metrics
                                .latest(balancer.spec().node())
                                .filter(node -> node.at().plus(MAX_AGE).isAfter(now))
                                .stream()
                                .flatMap(node -> node.balancers().stream())
                                .filter(rates -> rates.id().equals(balancer.id())))
                .toList();
        for (BalancerMetrics rates : traffic) {
            values.merge(REQUESTS, rates.requestsPerSecond(), Double::sum);
            values.merge(ERRORS, rates.errorsPerSecond(), Double::sum);
        }
        // Standbys do not hear of these, so a failover loses what is not saved.
        metrics.series().add(cluster, TimeSeriesStore.SavedStep.MINUTE, now, values);
    }

    void remove(String cluster) {
        metrics.series().remove(cluster);
    }

    /** Returns the load that a cluster's autoscaler sees, unless it is unknown now. */
    public Optional<Double> load(String cluster, Instant now) {
        return Optional.ofNullable(
                        metrics.series().since(cluster, now.minus(MAX_AGE)).get(LOAD))
                .map(NavigableMap::lastEntry)
                .map(Map.Entry::getValue);
    }

    public static ElasticMetricsView view(TimeSeriesArchive.Averages averages) {
        List<ElasticMetricsView.Point> points = averages.steps().entrySet().stream()
                .map(step -> point(step.getKey(), step.getValue()))
                .toList();
        return new ElasticMetricsView(averages.from(), averages.to(), averages.stepSeconds(), points);
    }

    private static ElasticMetricsView.Point point(Instant at, Map<String, Double> values) {
        return new ElasticMetricsView.Point(
                at,
                values.getOrDefault(DESIRED, 0.0),
                values.getOrDefault(HEALTHY, 0.0),
                Optional.ofNullable(values.get(LOAD)),
                Optional.ofNullable(values.get(REQUESTS)),
                Optional.ofNullable(values.get(ERRORS)));
    }
}
