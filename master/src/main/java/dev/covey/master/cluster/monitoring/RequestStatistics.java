package dev.covey.master.cluster.monitoring;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.metrics.MetricsPage;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Function;

/** Counts and times the requests that a master answers. Nothing that a client sends becomes a label. Thread-safe. */
public final class RequestStatistics {
    private static final double[] BOUNDS = {0.005, 0.025, 0.1, 0.25, 1, 2.5, 10, Double.POSITIVE_INFINITY};
    private static final int LAST_STATUS_CLASS = 5;

    private final Clock clock;
    private final AtomicLongArray answers = new AtomicLongArray(LAST_STATUS_CLASS + 1);
    private final AtomicLongArray subscriptions = new AtomicLongArray(LAST_STATUS_CLASS + 1);
    private final Durations reads = new Durations();
    private final Durations writes = new Durations();

    /** Creates statistics that start at zero. */
    public RequestStatistics(Clock clock) {
        this.clock = clock;
    }

    /**
     * Returns a handler that records what the given one answers. A stream counts until its first byte. Readiness checks
     * do not count: a healthy standby answers a load balancer's with 503.
     */
    public Function<ApiRequest, ApiResponse> around(Function<ApiRequest, ApiResponse> handler) {
        return request -> {
            if (request.target().path().equals("/readyz")) {
                return handler.apply(request);
            }
            long begun = clock.nanos();
            ApiResponse response = handler.apply(request);
            (request.method().safe() ? reads : writes).add(clock.since(begun));
            count(answers, response.status());
            return response;
        };
    }

    /** Counts the answer to a request for a subscription. */
    public void countSubscription(int status) {
        count(subscriptions, status);
    }

    private static void count(AtomicLongArray byClass, int status) {
        byClass.incrementAndGet(Math.clamp(status / 100, 2, LAST_STATUS_CLASS));
    }

    void addTo(MetricsPage page) {
        for (int i = 2; i <= LAST_STATUS_CLASS; i++) {
            String[] code = {"code", i + "xx"};
            page.add("covey_http_requests_total", "Requests that this master answered.", answers.get(i), code);
            page.add(
                    "covey_subscription_requests_total",
                    "Requests for subscriptions that this master answered.",
                    subscriptions.get(i),
                    code);
        }
        reads.addTo(page, "read");
        writes.addTo(page, "write");
    }

    private static final class Durations {
        private final AtomicLongArray buckets = new AtomicLongArray(BOUNDS.length);
        private final AtomicLong nanos = new AtomicLong();

        void add(Duration took) {
            int found = Arrays.binarySearch(BOUNDS, took.toNanos() / 1e9);
            buckets.incrementAndGet(found < 0 ? -found - 1 : found);
            nanos.addAndGet(took.toNanos());
        }

        void addTo(MetricsPage page, String verb) {
            long[] counts = new long[BOUNDS.length];
            Arrays.setAll(counts, buckets::get);
            page.histogram(
                    "covey_http_request_duration_seconds",
                    "Time until this master began to answer.",
                    BOUNDS,
                    counts,
                    nanos.get() / 1e9,
                    "verb",
                    verb);
        }
    }
}
