package dev.covey.e2e.bench;

import dev.covey.cli.client.CliException;
import dev.covey.node.fixtures.ShellRunner;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures the longest pause, and the failed requests, of a client that writes through one standby while something
 * happens to another master. The peer is the same fault on the leader of three etcd members.
 */
final class FailoverBench {

    private static final int WRITES_AROUND = 30;

    /** The faults that etcd's leader suffers too, with their signals. */
    private static final Map<String, String> SIGNALS = Map.of("stop", "TERM", "kill", "KILL", "freeze", "STOP");

    private final BenchReport report;
    private final AtomicLong written = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicLong longestNanos = new AtomicLong();
    private volatile long writtenAt = System.nanoTime();

    FailoverBench(BenchReport report) {
        this.report = report;
    }

    void run() throws IOException {
        try (ThreeMasters masters = new ThreeMasters();
                TaskRunner tasks = new TaskRunner("client")) {
            Runnable writer = masters.writer(1, "anna");
            tasks.every(Duration.ofMillis(10), () -> write(writer));
            measure(masters, "standby-kill", 2000, () -> masters.java(2).destroyForcibly(), () -> masters.restart(2));
            measure(masters, "transfer", 2000, () -> masters.transferTo(2), () -> {});
            measure(masters, "stop", 2000, () -> masters.java(0).destroy(), () -> masters.restart(0));
            measure(masters, "kill", 2000, () -> masters.java(0).destroyForcibly(), () -> masters.restart(0));
            measure(
                    masters,
                    "freeze",
                    2000,
                    () -> ShellRunner.must("kill", "-STOP", "" + masters.java(0).pid()),
                    () -> ShellRunner.must("kill", "-CONT", "" + masters.java(0).pid()));
        }
    }

    private void write(Runnable writer) {
        try {
            writer.run();
            long now = System.nanoTime();
            longestNanos.accumulateAndGet(now - writtenAt, Math::max);
            writtenAt = now;
            written.incrementAndGet();
        } catch (CliException e) {
            failed.incrementAndGet();
            report.say("a write failed: " + e.getMessage());
        }
    }

    private void measure(ThreeMasters masters, String name, int aimMillis, Runnable fault, Runnable repair)
            throws IOException {
        List<Double> pauses = new ArrayList<>();
        long errors = 0;
        for (int i = 0; i < report.times(3, 7); i++) {
            masters.settle();
            awaitWrites();
            longestNanos.set(0);
            failed.set(0);
            fault.run();
            awaitWrites();
            repair.run();
            awaitWrites();
            pauses.add(longestNanos.get() / 1e6);
            errors += failed.get();
        }
        report.publish(new BenchResult(
                name + "/pause", BenchReport.middle(pauses), etcdPause(masters, name), "ms", Optional.empty()));
        report.publish(
                BenchResult.alone(name + "/worst-pause", Collections.max(pauses), "ms", BenchTarget.atMost(aimMillis)));
        report.publish(BenchResult.free(name + "/errors", (double) errors, ""));
    }

    private OptionalDouble etcdPause(ThreeMasters masters, String fault) throws IOException {
        if (!PlainEtcd.isInstalled() || !SIGNALS.containsKey(fault)) {
            return OptionalDouble.empty();
        }
        List<Double> pauses = new ArrayList<>();
        try (PlainEtcd etcd = new PlainEtcd(masters.directory.resolve(fault), 3)) {
            for (int i = 0; i < report.times(3, 7); i++) {
                pauses.add(etcd.pauseAfter(SIGNALS.get(fault)));
            }
        }
        return OptionalDouble.of(BenchReport.middle(pauses));
    }

    private void awaitWrites() {
        long before = written.get();
        TwoNetworkLab.until(() -> written.get() > before + WRITES_AROUND);
    }
}
