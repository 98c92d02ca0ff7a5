package dev.covey.master.elastic;

import dev.covey.master.elastic.autoscaler.LoadSample;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.metrics.NodeMetrics.BalancerMetrics;
import dev.covey.master.platform.metrics.TimeSeriesStore;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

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
        TimeSeriesStore series = metrics.series();
        series.add(cluster, DESIRED, now, state.size());
        series.add(cluster, HEALTHY, now, state.healthy());
        loads.stream()
                .filter(load -> load.ago().isZero() && load.heard() > 0)
                .forEach(load -> series.add(cluster, LOAD, now, load.share()));
        List<BalancerMetrics> traffic = balancers.stream()
                .flatMap(balancer ->
                        metrics
                                .latest(balancer.spec().node())
                                .filter(node -> node.at().plus(MAX_AGE).isAfter(now))
                                .stream()
                                .flatMap(node -> node.balancers().stream())
                                .filter(rates -> rates.id().equals(balancer.id())))
                .toList();
        if (!traffic.isEmpty()) {
            series.add(
                    cluster,
                    REQUESTS,
                    now,
                    traffic.stream()
                            .mapToDouble(BalancerMetrics::requestsPerSecond)
                            .sum());
            series.add(
                    cluster,
                    ERRORS,
                    now,
                    traffic.stream()
                            .mapToDouble(BalancerMetrics::errorsPerSecond)
                            .sum());
        }
    }

    void remove(String cluster) {
        metrics.series().remove(cluster);
    }

    ElasticMetricsView history(String cluster, Instant now, Duration period) {
        Function<String, Map<Instant, Double>> read = name -> metrics.series().averages(cluster, name, now, period);
        Map<Instant, Double> healthy = read.apply(HEALTHY);
        Map<Instant, Double> load = read.apply(LOAD);
        Map<Instant, Double> requests = read.apply(REQUESTS);
        Map<Instant, Double> errors = read.apply(ERRORS);
        List<ElasticMetricsView.Point> points = read.apply(DESIRED).entrySet().stream()
                .filter(step -> healthy.containsKey(step.getKey()))
                .map(step -> new ElasticMetricsView.Point(
                        step.getKey(),
                        step.getValue(),
                        healthy.getOrDefault(step.getKey(), 0.0),
                        Optional.ofNullable(load.get(step.getKey())),
                        Optional.ofNullable(requests.get(step.getKey())),
                        Optional.ofNullable(errors.get(step.getKey()))))
                .toList();
        return new ElasticMetricsView(now.minus(period), now, TimeSeriesStore.stepSeconds(period), points);
    }
}
