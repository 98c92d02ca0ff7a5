package dev.covey.e2e.chaos;

import java.util.List;

/**
 * Something that the test has done. Times are seconds since the start of the run.
 *
 * @param node the target's name; empty if the step has none
 * @param master whether the target is a master
 * @param end when the cluster had recovered from it; infinite until then
 */
record TimelineEntry(String step, StepKind kind, String node, boolean master, double start, double end) {

    boolean is(StepKind... kinds) {
        return List.of(kinds).contains(kind);
    }

    boolean isFaultOn(String name) {
        return kind.isFault() && node.equals(name);
    }

    String label() {
        return node.isEmpty() ? step : step + ":" + node;
    }
}
