package dev.covey.e2e.chaos;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the test has really done, in order. For any thread. */
final class ChaosTimeline {
    private final List<TimelineEntry> entries = new CopyOnWriteArrayList<>();

    void add(TimelineEntry entry) {
        entries.add(entry);
    }

    /** Ends the open entries. Nothing that happens later can be blamed on them. */
    void recovered(double time) {
        entries.replaceAll(each -> new TimelineEntry(
                each.step(), each.kind(), each.node(), each.master(), each.start(), Math.min(each.end(), time)));
    }

    /** Returns the entries that overlap a period. */
    Stream<TimelineEntry> during(double from, double to) {
        return entries.stream().filter(each -> each.start() <= to && from <= each.end());
    }

    /** Returns whether the cluster may have had no quorum at some time in a period. */
    boolean mayLackQuorum(double from, double to) {
        return during(from, to).anyMatch(each -> each.is(StepKind.RESTORE, StepKind.BLACKOUT))
                || twoAreOut(true, from, to);
    }

    /** Returns whether two masters, or else two workers, were out of service together, one of them by a fault. */
    boolean twoAreOut(boolean masters, double from, double to) {
        return during(from, to)
                .filter(fault -> fault.kind().isFault()
                        && fault.master() == masters
                        && !fault.node().isEmpty())
                .anyMatch(fault -> during(from, to)
                        .anyMatch(other -> other.start() < fault.end()
                                && fault.start() < other.end()
                                && alsoRemoves(fault, other)));
    }

    /** A step without a target, such as an upgrade, takes each node out of service in turn. */
    private static boolean alsoRemoves(TimelineEntry fault, TimelineEntry other) {
        return !other.is(
                        StepKind.CHANGE,
                        StepKind.RULES_FLUSHED,
                        StepKind.HOSTILE,
                        StepKind.SINGLETON_IN_TRASH,
                        StepKind.USERS_IN_TRASH)
                && !other.node().equals(fault.node())
                && (other.master() == fault.master() || other.node().isEmpty());
    }

    /** Names the steps that were under way at a time. */
    String stepsAt(double time) {
        String steps = during(time, time).map(TimelineEntry::label).collect(Collectors.joining(" + "));
        return steps.isEmpty() ? "no step" : steps;
    }

    @Override
    public String toString() {
        return entries.stream()
                .map(each -> "%7.1f %7.1f  %-12s %s%n".formatted(each.start(), each.end(), each.kind(), each.label()))
                .collect(Collectors.joining("", "  start     end  kind         step\n", ""));
    }
}
