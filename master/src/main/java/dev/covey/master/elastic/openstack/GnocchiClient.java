package dev.covey.master.elastic.openstack;

import dev.covey.model.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/**
 * Reads Ceilometer's metric {@code cpu}, the nanoseconds that a server has used since it started. Rates are computed
 * here, because {@code rate:mean} is per polling interval, which Gnocchi does not know.
 */
record GnocchiClient(OpenStackSession cloud) {
    private static final Duration QUERY_WINDOW = Duration.ofMinutes(45);
    private static final int STALE_AFTER_INTERVALS = 3;
    private static final Duration PROCESSING_DELAY = Duration.ofMinutes(1);

    private record CpuMeasure(Instant at, double granularity, double nanos) {}

    boolean isAvailable() {
        return cloud.keystone()
                .token(cloud.login())
                .catalogue()
                .has(OpenStackService.GNOCCHI, cloud.login().region());
    }

    /** Returns how many cores a server keeps busy, if there are recent measures after {@code since}. */
    OptionalDouble busyCores(String server, Instant since, Instant now) {
        List<CpuMeasure> all = measures(server, now.minus(QUERY_WINDOW));
        double finest = all.stream().mapToDouble(CpuMeasure::granularity).min().orElse(0);
        List<CpuMeasure> newest = all.stream()
                .filter(each -> each.granularity() <= finest && !each.at().isBefore(since))
                .sorted(Comparator.comparing(CpuMeasure::at).reversed())
                .limit(3)
                .toList();
        if (newest.size() < 2) {
            return OptionalDouble.empty();
        }
        Instant last = newest.getFirst().at();
        Duration interval = Duration.between(newest.get(1).at(), last);
        if (Duration.between(last, now)
                        .compareTo(interval.multipliedBy(STALE_AFTER_INTERVALS).plus(PROCESSING_DELAY))
                > 0) {
            return OptionalDouble.empty();
        }
        // The newest bucket may be incomplete and understate the rate, so the one before counts
        // too.
        // A negative rate means that the server was restarted.
        return IntStream.range(1, newest.size())
                .mapToDouble(i -> rate(newest.get(i), newest.get(i - 1)))
                .filter(rate -> Double.isFinite(rate) && rate >= 0)
                .max();
    }

    private static double rate(CpuMeasure from, CpuMeasure to) {
        return (to.nanos() - from.nanos())
                / (Duration.between(from.at(), to.at()).toSeconds() * 1e9);
    }

    private List<CpuMeasure> measures(String server, Instant start) {
        String path = "/resource/generic/"
                + OpenStackSession.encoded(server)
                + "/metric/cpu/measures?aggregation=mean&start="
                + start.getEpochSecond();
        OpenStackResponse response = cloud.ask(OpenStackService.GNOCCHI, "GET", path, Optional.empty());
        if (response.isMissing()) {
            return List.of();
        }
        if (!response.isSuccess()) {
            throw OpenStackProblems.refused(response.refusal());
        }
        try {
            return Json.readTree(response.body())
                    .valueStream()
                    .map(row -> new CpuMeasure(
                            OffsetDateTime.parse(row.path(0).stringValue("")).toInstant(),
                            row.path(1).asDouble(0),
                            row.path(2).asDouble(Double.NaN)))
                    .toList();
        } catch (DateTimeParseException e) {
            throw OpenStackProblems.unexpectedResponse(response.who(), "a measure has no valid time");
        }
    }
}
