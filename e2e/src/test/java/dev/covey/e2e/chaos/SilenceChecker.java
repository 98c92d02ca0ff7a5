package dev.covey.e2e.chaos;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeSet;

/** Checks that the cluster is never green while the test's own clients have failed for a minute. */
final class SilenceChecker {
    private static final double GRACE_SECONDS = 60;

    /** How a request of one kind of client has ended. A failure has a time, in seconds since the start of the run. */
    record ProbeResult(String client, OptionalDouble failedAt) {}

    private SilenceChecker() {}

    /** Returns a finding for each time in {@code green} that follows a minute in which a client has only failed. */
    static List<ChaosFinding> check(List<ProbeResult> results, List<Double> green, ChaosTimeline timeline) {
        NavigableSet<Double> greenAt = new TreeSet<>(green);
        Map<String, Double> failingSince = new HashMap<>();
        List<ChaosFinding> findings = new ArrayList<>();
        for (ProbeResult result : results) {
            if (result.failedAt.isEmpty()) {
                failingSince.remove(result.client);
                continue;
            }
            double failedAt = result.failedAt.getAsDouble();
            double due = failingSince.computeIfAbsent(result.client, _ -> failedAt) + GRACE_SECONDS;
            // A user whom the test has deleted is meant to fail.
            Optional.ofNullable(greenAt.floor(failedAt))
                    .filter(time -> time >= due
                            && timeline.during(due - GRACE_SECONDS, time)
                                    .noneMatch(entry -> entry.is(StepKind.USERS_IN_TRASH)))
                    .ifPresent(time -> findings.add(new ChaosFinding(
                            time,
                            "health",
                            "The cluster is Active, although the client '%s' has failed for a minute."
                                    .formatted(result.client))));
        }
        return ChaosFinding.condense(findings.stream(), timeline);
    }
}
