package dev.covey.e2e.chaos;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A broken promise, or a step or check that could not do its work.
 *
 * @param time in seconds since the start of the run
 * @param source the workload or step that noticed it
 */
record ChaosFinding(double time, String source, String text) {

    String describe(ChaosTimeline timeline) {
        return "%7.1f  %s, during %s: %s".formatted(time, source, timeline.stepsAt(time), text);
    }

    /** Keeps the first of the findings that fall into the same steps, and counts the others. */
    static List<ChaosFinding> condense(Stream<ChaosFinding> findings, ChaosTimeline timeline) {
        return findings
                .collect(Collectors.groupingBy(
                        each -> each.source + timeline.stepsAt(each.time), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(group -> group.getFirst().withCount(group.size()))
                .toList();
    }

    private ChaosFinding withCount(int count) {
        return count == 1 ? this : new ChaosFinding(time, source, "%s (and %d more)".formatted(text, count - 1));
    }
}
