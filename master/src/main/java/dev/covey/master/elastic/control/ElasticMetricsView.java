package dev.covey.master.elastic.control;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The size, load and traffic of an elastic cluster over time.
 *
 * @param stepSeconds The period that each point averages.
 * @param points Oldest first. Steps without a measurement are absent.
 */
public record ElasticMetricsView(Instant from, Instant to, int stepSeconds, List<Point> points) {
    /**
     * The averages of one step.
     *
     * @param at The start of the step.
     * @param load The average share of an instance's capacity in use, which the scaling thresholds apply to.
     * @param requestsPerSecond Over all load balancers on workers; for TCP, new connections.
     * @param errorsPerSecond Answers with status 5xx, including the load balancer's own; for TCP, failed connections.
     */
    public record Point(
            Instant at,
            double desired,
            double healthy,
            Optional<Double> load,
            Optional<Double> requestsPerSecond,
            Optional<Double> errorsPerSecond) {}
}
