package dev.covey.e2e.chaos;

import java.util.List;
import java.util.stream.Stream;

/** Checks that events and node states report nothing that the test has not done. The steps check the opposite. */
final class StatusChecker {

    /** A node that the API showed as lost, at a time in seconds since the start of the run. */
    record LostNode(double time, String node) {}

    private StatusChecker() {}

    static List<ChaosFinding> check(List<ClusterEvent> events, List<LostNode> lost, ChaosTimeline timeline) {
        Stream<ChaosFinding> states = lost.stream()
                .filter(each -> around(each.time, timeline)
                        .noneMatch(
                                entry -> entry.isFaultOn(each.node) || entry.is(StepKind.RESTORE, StepKind.BLACKOUT)))
                .map(each -> new ChaosFinding(each.time, "status", "%s is shown as lost.".formatted(each.node)));
        return Stream.concat(
                        ChaosFinding.condense(states, timeline).stream(),
                        events.stream()
                                .filter(event -> !isTrue(event, timeline))
                                .map(event -> new ChaosFinding(
                                        event.time(),
                                        "events",
                                        "Nothing justifies the %s %s: %s"
                                                .formatted(event.severity(), event.reason(), event.text()))))
                .toList();
    }

    private static boolean isTrue(ClusterEvent event, ChaosTimeline timeline) {
        Stream<TimelineEntry> steps = around(event.time(), timeline);
        return switch (event.reason()) {
            case "node_lost" ->
                steps.anyMatch(entry -> entry.is(StepKind.RESTORE, StepKind.BLACKOUT)
                        || (entry.kind().isFault() && event.text().contains("'" + entry.node() + "'")));
            case "volume_failover" -> steps.anyMatch(entry -> entry.kind().isFault() && !entry.master());
            case "out_of_memory" ->
                steps.anyMatch(entry -> entry.kind().isFault()
                        || (entry.is(StepKind.HOSTILE) && event.text().contains("instance 'hostile'")));
            // No guest of this test exits cleanly by itself.
            case "instance_exited" ->
                event.text().contains("as in a power cut")
                        ? timeline.during(0, event.time()).anyMatch(entry -> entry.is(StepKind.POWER_CUT))
                        : !event.text().contains("It exited (exit code 0)");
            default ->
                !event.severity().equals("alarm")
                        || steps.anyMatch(entry -> entry.kind().isFault()
                                || entry.is(StepKind.REMOVAL)
                                || (entry.is(StepKind.HOSTILE) && event.reason().equals("degraded")));
        };
    }

    private static Stream<TimelineEntry> around(double time, ChaosTimeline timeline) {
        return timeline.during(time - ClusterEvent.CLOCK_ERROR_SECONDS, time + ClusterEvent.CLOCK_ERROR_SECONDS);
    }
}
