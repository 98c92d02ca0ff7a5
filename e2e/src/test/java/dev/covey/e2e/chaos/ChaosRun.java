package dev.covey.e2e.chaos;

import dev.covey.e2e.lab.LabHost;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Starts the workloads, plays rounds of steps, and collects all findings instead of stopping at the first. */
final class ChaosRun {
    private static final Duration RECOVERY = Duration.ofMinutes(2);

    private final ChaosCluster cluster;
    private final ChaosTimeline timeline = new ChaosTimeline();
    private final List<ChaosWorkload> workloads;
    private final List<ChaosFinding> failures = new CopyOnWriteArrayList<>();
    private final List<List<ScheduledStep>> played = new ArrayList<>();
    private final Set<String> printed = new HashSet<>();
    private final Set<ChaosWorkload> broken = new HashSet<>();
    private volatile boolean ticking = true;

    ChaosRun(ChaosCluster cluster) {
        this.cluster = cluster;
        var traffic = new TrafficWorkload(cluster);
        workloads = List.of(
                traffic,
                new DataLimitWorkload(cluster),
                new CallWorkload(cluster),
                new SingletonWorkload(cluster),
                new VirtualMachineWorkload(cluster),
                new ApiWorkload(cluster),
                new MountWorkload(cluster),
                new StatusObserver(cluster, traffic));
    }

    /** Plays rounds for as long as there are any, and returns the findings, one in a line. */
    List<String> play(Supplier<Optional<List<ScheduledStep>>> rounds) {
        if (!attempt("start", cluster::start)) {
            return findings();
        }
        inParallel(workloads, workload -> attempt(name(workload), workload::start));
        List<Thread> tickers = workloads.stream().map(this::startTicking).toList();
        recover();
        // A cluster that has never worked would only repeat its first findings.
        boolean started = failures.isEmpty();
        int roundsWithoutRecovery = 0;
        // The same holds for one that stays broken.
        while (started && roundsWithoutRecovery < 2) {
            Optional<List<ScheduledStep>> round = rounds.get();
            if (round.isEmpty()) {
                break;
            }
            played.add(round.get());
            attempt("schedule", () -> playRound(round.get()));
            cluster.disturbed.clear();
            recover();
            roundsWithoutRecovery = broken.isEmpty() ? 0 : roundsWithoutRecovery + 1;
        }
        ticking = false;
        tickers.forEach(ChaosRun::join);
        if (started) {
            attempt("finalize", cluster::finalizeUpgrade);
            inParallel(workloads, workload -> attempt(name(workload), () -> workload.finish(timeline)));
            attempt("trash", () -> cluster.covey("trash empty --forever"));
            inParallel(cluster.nodes, node -> attempt("leftovers", () -> LeftoverCheck.awaitNone(cluster, node)));
        }
        return findings();
    }

    /** Returns the steps that were played, as {@code --steps} takes them. */
    String steps() {
        return ChaosSchedule.format(played);
    }

    ChaosTimeline timeline() {
        return timeline;
    }

    private void playRound(List<ScheduledStep> round) {
        Map<ScheduledStep, StepContext> contexts = new LinkedHashMap<>();
        for (ScheduledStep each : round) {
            LabHost target = each.target().isEmpty() ? null : cluster.resolve(each.target());
            if (target == null || cluster.disturbed.add(target)) {
                contexts.put(
                        each, new StepContext(cluster, timeline, each.step().name(), target));
            } else {
                cluster.log("left out, because another step acts on the same node: " + each);
            }
        }
        List<ScheduledStep> steps = List.copyOf(contexts.keySet());
        contexts.forEach(
                (each, context) -> context.attempt(() -> each.step().prepare().accept(context)));
        contexts.values().forEach(context -> failures.addAll(context.takeFailures()));
        inParallel(List.copyOf(contexts.entrySet()), each -> playStep(each.getKey(), each.getValue(), steps));
        contexts.forEach(
                (each, context) -> context.attempt(() -> each.step().cleanUp().accept(context)));
        contexts.values().forEach(context -> failures.addAll(context.takeFailures()));
    }

    private void playStep(ScheduledStep scheduled, StepContext context, List<ScheduledStep> round) {
        ChaosStep step = scheduled.step();
        TaskRunner.pause(Duration.ofSeconds(scheduled.delaySeconds()));
        TimelineEntry entry = context.begin(step.kind());
        context.attempt(() -> step.action().accept(context));
        cluster.log("end " + entry.label());
        boolean excused = round.stream()
                .filter(other -> !other.equals(scheduled))
                .anyMatch(other -> mayFailBeside(step.kind(), other.step().kind()));
        for (ChaosFinding failure : context.takeFailures()) {
            if (excused) {
                cluster.log("excused by the other step: " + failure.text());
            } else {
                failures.add(failure);
            }
        }
    }

    /** A fault may fail a command, and maintenance may hide a fault's symptoms. The workloads' checks still apply. */
    private static boolean mayFailBeside(StepKind step, StepKind other) {
        return other.isFault() || (step.isFault() && other != StepKind.CHANGE);
    }

    /** Waits, without any help to the cluster, until every workload is healthy again. */
    private void recover() {
        double since = cluster.clock.now();
        Set<ChaosWorkload> healthy = ConcurrentHashMap.newKeySet();
        inParallel(workloads, workload -> {
            Duration bound = broken.contains(workload) ? ChaosCluster.SHORT : RECOVERY;
            String what = name(workload) + " is healthy";
            if (attempt(name(workload), () -> cluster.await(what, bound, () -> workload.assertHealthy(since)))) {
                healthy.add(workload);
            }
        });
        broken.addAll(workloads);
        broken.removeAll(healthy);
        inParallel(List.copyOf(healthy), workload -> attempt(name(workload), () -> workload.afterRecovery(timeline)));
        timeline.recovered(cluster.clock.now());
        findings().stream().filter(printed::add).forEach(finding -> System.out.println("FINDING " + finding));
    }

    private List<String> findings() {
        return Stream.concat(failures.stream(), workloads.stream().flatMap(each -> each.findings(timeline).stream()))
                .sorted(Comparator.comparingDouble(ChaosFinding::time))
                .map(finding -> finding.describe(timeline))
                .toList();
    }

    private Thread startTicking(ChaosWorkload workload) {
        return Thread.ofPlatform().daemon().start(() -> {
            while (ticking && attempt(name(workload), workload::tick)) {
                TaskRunner.pause(workload.interval());
            }
        });
    }

    private boolean attempt(String source, Runnable part) {
        try {
            part.run();
            return true;
        } catch (RuntimeException | AssertionError e) {
            failures.add(new ChaosFinding(cluster.clock.now(), source, ChaosCluster.summary(e)));
            return false;
        }
    }

    private static String name(ChaosWorkload workload) {
        return workload.getClass().getSimpleName();
    }

    private static <T> void inParallel(List<T> items, Consumer<T> action) {
        items.stream()
                .map(item -> Thread.ofPlatform().daemon().start(() -> action.accept(item)))
                .toList()
                .forEach(ChaosRun::join);
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
