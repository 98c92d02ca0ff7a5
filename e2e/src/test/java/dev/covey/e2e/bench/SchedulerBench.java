package dev.covey.e2e.bench;

import dev.covey.master.guests.scheduler.CandidateNode;
import dev.covey.master.guests.scheduler.ResourceRequirements;
import dev.covey.master.guests.scheduler.Scheduler;
import dev.covey.model.claims.ClaimedItem;
import dev.covey.model.guests.InstanceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Measures how long it takes to choose workers: for ten thousand instances of several sizes on a thousand workers in
 * ten zones, and then for one more. What is chosen is written besides.
 */
final class SchedulerBench {

    private static final int NODES = 1_000;
    private static final int INSTANCES = 10_000;
    private static final long GIBIBYTE = 1L << 30;
    private static final double MILLION = 1e6;
    private static final double MAX_FOR_ALL = 1_000;
    private static final double MAX_FOR_ONE = 1;

    private final BenchReport report;

    SchedulerBench(BenchReport report) {
        this.report = report;
    }

    void run() {
        List<Double> all = new ArrayList<>();
        List<Double> more = new ArrayList<>();
        for (int i = 0; i < report.times(5, 25); i++) {
            Scheduler scheduler = new Scheduler(hosts());
            long begun = System.nanoTime();
            for (int each = 0; each < INSTANCES; each++) {
                place(scheduler, each);
            }
            all.add((System.nanoTime() - begun) / MILLION);
            begun = System.nanoTime();
            place(scheduler, INSTANCES);
            more.add((System.nanoTime() - begun) / MILLION);
        }
        publish("schedule/10000", all, MAX_FOR_ALL);
        publish("schedule/one-more", more, MAX_FOR_ONE);
    }

    private void publish(String name, List<Double> millis, double most) {
        report.publish(BenchResult.alone(name, BenchReport.middle(millis), "ms", BenchTarget.atMost(most)));
    }

    private static List<CandidateNode> hosts() {
        List<CandidateNode> hosts = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            CandidateNode.NodeCapacity capacity =
                    new CandidateNode.NodeCapacity(16_000, 64 * GIBIBYTE, 1_000 * GIBIBYTE, true, true);
            hosts.add(new CandidateNode("node-" + i, "zone-" + i % 10, Optional.empty(), capacity));
        }
        return hosts;
    }

    /** Every tenth has a port of its worker, every tenth stands apart from others, some a zone. */
    private static void place(Scheduler scheduler, int number) {
        int kind = number % 10;
        String zone = kind == 1 ? "zone-" + number / 10 % 10 : "";
        String apart = kind == 2 ? "group-" + number / 1_000 : "";
        ResourceRequirements requirements = new ResourceRequirements(
                500 + kind * 100,
                GIBIBYTE + kind * (GIBIBYTE / 4),
                10 * GIBIBYTE,
                kind == 0 ? Set.of(new ClaimedItem.Port(8_000 + number / 10 % 50, false)) : Set.of(),
                kind == 3,
                false,
                new InstanceSpec.Placement("", zone, apart, ""),
                Set.of());
        if (scheduler.place(requirements).isEmpty()) {
            throw new IllegalStateException(scheduler.why(requirements));
        }
    }
}
