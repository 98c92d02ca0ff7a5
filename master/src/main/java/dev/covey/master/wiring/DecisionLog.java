package dev.covey.master.wiring;

import dev.covey.runtime.control.CommittedPlan;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Keeps the last thousand controller decisions for troubleshooting. Safe for use by many threads. */
final class DecisionLog {
    private static final int MOST = 1_000;

    private final Deque<CommittedPlan> decisions = new ArrayDeque<>();

    synchronized void add(CommittedPlan plan) {
        if (decisions.size() == MOST) {
            decisions.removeFirst();
        }
        decisions.addLast(plan);
    }

    synchronized List<CommittedPlan> all() {
        return List.copyOf(decisions);
    }
}
