package dev.covey.e2e.bench;

import java.util.ArrayList;
import java.util.List;

/** What was measured so far, told line by line; as JSON at the end, if that is wanted. */
final class BenchReport {

    private final boolean quick;
    private final boolean json;
    private final List<BenchResult> figures = new ArrayList<>();

    BenchReport(boolean quick, boolean json) {
        this.quick = quick;
        this.json = json;
    }

    /** Whether a rough figure soon is better than a good one later. */
    boolean quick() {
        return quick;
    }

    /** How often to repeat: the first, or the second if it may take its time. */
    int times(int quickRuns, int thorough) {
        return quick() ? quickRuns : thorough;
    }

    void say(String line) {
        if (json) {
            System.err.println(line);
        } else {
            System.out.println(line);
        }
    }

    void publish(BenchResult result) {
        figures.add(result);
        say(result.line());
    }

    void end() {
        if (json) {
            System.out.println(BenchResult.json(figures));
        }
    }

    /** The one in the middle. */
    static double middle(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
