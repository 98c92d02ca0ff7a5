package dev.covey.master.elastic.control;

import dev.covey.master.elastic.openstack.CloudConnectionMetrics;
import dev.covey.master.elastic.openstack.ServerCpuMonitor;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.model.elastic.ScalingPolicy;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The load of instances, as workers and clouds report it. Thread-safe. */
public record MeasuredLoads(
        ClusterMetrics metrics, CloudConnectionMetrics connectionMetrics, ServerCpuMonitor serverCpu)
        implements InstanceLoadSource {
    @Override
    public List<Point> of(String place, String instance, ScalingPolicy.Metric metric) {
        List<Point> inCloud = inCloud(place, instance, metric);
        return inCloud.isEmpty() ? history(place, figures -> amount(figures, instance, metric)) : inCloud;
    }

    @Override
    public List<Point> waiting(String node, String instance) {
        return history(
                node,
                figures -> figures.instance(instance)
                        .map(NodeMetrics.InstanceMetrics::contention)
                        .map(each -> each.queuedRequests() > 0 ? 1 : each.cpuStalled()));
    }

    @Override
    public Optional<Point> clients(String node, String instance) {
        return metrics.latest(node)
                .flatMap(figures ->
                        figures.instance(instance).map(load -> new Point(figures.at(), load.hasClients() ? 1 : 0)));
    }

    private List<Point> inCloud(String cluster, String instance, ScalingPolicy.Metric metric) {
        if (metric == ScalingPolicy.Metric.CPU) {
            return serverCpu.history(cluster, instance).stream()
                    .map(sample -> new Point(sample.at(), sample.usage()))
                    .toList();
        }
        return connectionMetrics.of(cluster).stream()
                .map(p -> new Point(p.at(), p.connections()))
                .toList();
    }

    private List<Point> history(String node, Function<NodeMetrics, Optional<Double>> amount) {
        return metrics.history(node).stream()
                .flatMap(figures -> amount.apply(figures).map(value -> new Point(figures.at(), value)).stream())
                .toList();
    }

    private static Optional<Double> amount(NodeMetrics figures, String instance, ScalingPolicy.Metric metric) {
        return switch (metric) {
            case CPU ->
                instance.isEmpty()
                        ? Optional.of(figures.cpu())
                        : figures.instance(instance).map(i -> i.contention().cpuDemand());
            case REQUESTS -> figures.member(instance).map(m -> m.requestsPerSecond());
            case CONNECTIONS -> figures.member(instance).map(m -> (double) m.connections());
        };
    }
}
