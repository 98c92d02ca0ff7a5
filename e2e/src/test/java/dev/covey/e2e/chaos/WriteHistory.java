package dev.covey.e2e.chaos;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes that each add a new number to a set, and their checker, like Jepsen's set workload. Times are seconds since
 * the start of the run. For any thread.
 */
final class WriteHistory {

    enum Outcome {
        ACKNOWLEDGED,
        REFUSED,
        UNKNOWN
    }

    record Write(long value, double start, double end, Outcome outcome) {}

    private record Outage(double start, double end, String errors) {}

    private final String source;
    private final List<Write> writes = new ArrayList<>();
    private final List<Outage> outages = new ArrayList<>();
    private final List<ChaosFinding> violations = new ArrayList<>();
    private final Set<Long> reported = new HashSet<>();

    WriteHistory(String source) {
        this.source = source;
    }

    synchronized void add(Write write) {
        writes.add(write);
    }

    /** Records that a client has tried every master without success. */
    synchronized void addOutage(double start, double end, String errors) {
        outages.add(new Outage(start, end, errors));
    }

    synchronized void addViolation(long value, double time, String text) {
        if (reported.add(value)) {
            violations.add(new ChaosFinding(time, source, text));
        }
    }

    /** Returns the first acknowledged write that began after a time; throws if there is none. */
    synchronized Write acknowledgedSince(double time) {
        return writes.stream()
                .filter(write -> write.start > time && write.outcome == Outcome.ACKNOWLEDGED)
                .findFirst()
                .orElseThrow(() -> new AssertionError("No write is acknowledged: "
                        + outages.reversed().stream().findFirst()));
    }

    /** Checks a read of the set that must include every write that had ended by a time. Only a restore loses any. */
    synchronized void verify(String node, double time, List<Long> values, ChaosTimeline timeline) {
        Map<Long, Long> counts = values.stream().collect(Collectors.groupingBy(value -> value, Collectors.counting()));
        for (Write write : writes) {
            long count = counts.getOrDefault(write.value, 0L);
            boolean required = write.outcome == Outcome.ACKNOWLEDGED
                    && write.end <= time
                    && timeline.during(write.start, write.end).noneMatch(entry -> entry.is(StepKind.RESTORE));
            if (count > (write.outcome == Outcome.REFUSED ? 0 : 1) || (required && count == 0)) {
                addViolation(
                        write.value,
                        write.end,
                        "Write %d was %s, and %s has it %d times.".formatted(write.value, write.outcome, node, count));
            }
        }
    }

    /** Only a fault on a master, or on all of them, excuses an outage. */
    synchronized List<ChaosFinding> findings(ChaosTimeline timeline) {
        Stream<ChaosFinding> unexcused = outages.stream()
                .filter(outage -> timeline.during(outage.start, outage.end)
                        .noneMatch(entry -> entry.is(StepKind.RESTORE, StepKind.BLACKOUT)
                                || (entry.master() && entry.kind().isFault())))
                .map(outage -> new ChaosFinding(outage.end, source, "No master accepted a write:" + outage.errors));
        return Stream.of(violations.stream(), unexcused)
                .flatMap(findings -> ChaosFinding.condense(findings, timeline).stream())
                .toList();
    }
}
