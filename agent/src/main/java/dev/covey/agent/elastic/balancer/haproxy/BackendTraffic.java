package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.BalancerTraffic;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the request and error rates of one load balancer. It reads the backend's own counters, because the members'
 * counters omit the requests for which no member was available. One thread updates it; any thread may read it.
 */
final class BackendTraffic {

    private static final Logger LOG = LoggerFactory.getLogger(BackendTraffic.class);
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(5);

    private record Counters(long requests, long errors) {}

    private final Clock clock;
    private volatile @Nullable BalancerTraffic rates;
    private @Nullable Counters before;
    private long readAt;

    BackendTraffic(Clock clock) {
        this.clock = clock;
    }

    /** Reads the counters of a balancer's backend, unless it did so less than five seconds ago. */
    void sample(String balancer, HaproxyRuntimeApi api, String backend) {
        Counters last = before;
        Duration passed = clock.since(readAt);
        if (last != null && passed.compareTo(SAMPLE_INTERVAL) < 0) {
            return;
        }
        Counters now = read(api, backend);
        before = now;
        readAt = clock.nanos();
        if (last != null && now != null) {
            // Counters restart from zero in a new process.
            Counters base =
                    now.requests() < last.requests() || now.errors() < last.errors() ? new Counters(0, 0) : last;
            double seconds = passed.toNanos() / 1e9;
            rates = BalancerTraffic.newBuilder()
                    .setBalancer(balancer)
                    .setRequestsPerSecond((now.requests() - base.requests()) / seconds)
                    .setErrorsPerSecond((now.errors() - base.errors()) / seconds)
                    .build();
        } else {
            clear();
        }
    }

    /** Stops reporting rates, for a load balancer that is no longer sampled. */
    void clear() {
        rates = null;
    }

    Optional<BalancerTraffic> rates() {
        return Optional.ofNullable(rates);
    }

    private static @Nullable Counters read(HaproxyRuntimeApi api, String backend) {
        try {
            return parse(api.execute("show stat " + backend + " 2 -1"));
        } catch (IOException e) {
            LOG.debug("cannot read the counters of {}", backend, e);
            return null;
        }
    }

    private static @Nullable Counters parse(String csv) {
        List<List<String>> rows =
                csv.lines().map(line -> Arrays.asList(line.split(",", -1))).toList();
        if (rows.size() < 2 || rows.get(0).size() != rows.get(1).size()) {
            return null;
        }
        // A TCP backend has no status codes, but counts the connections that failed.
        long errors = counter(rows, "hrsp_5xx")
                .orElseGet(() -> counter(rows, "econ").orElse(0L)
                        + counter(rows, "eresp").orElse(0L));
        return new Counters(counter(rows, "stot").orElse(0L), errors);
    }

    private static Optional<Long> counter(List<List<String>> rows, String name) {
        return Optional.of(rows.get(0).indexOf(name))
                .filter(column -> column >= 0)
                .map(rows.get(1)::get)
                .filter(cell -> cell.matches("[0-9]{1,18}"))
                .map(Long::valueOf);
    }
}
