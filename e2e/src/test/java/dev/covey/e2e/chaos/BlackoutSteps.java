package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.LabHost;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** All machines go off at once, and start again in any order. No acknowledged write may be lost. */
final class BlackoutSteps {
    /** The target is the machine that boots last. */
    private static final String[] LATE = {"singleton", "replica", "active"};

    static final List<ChaosStep> ALL = List.of(
            ChaosStep.of(
                    "halt-all",
                    StepKind.BLACKOUT,
                    step -> cycle(step, StepKind.SHUTDOWN, () -> onAll(step, LabHost::shutDown)),
                    LATE),
            ChaosStep.of("cold-start", StepKind.BLACKOUT, BlackoutSteps::cutAllPower, LATE),
            ChaosStep.of("shutdown", StepKind.BLACKOUT, BlackoutSteps::shutDown, LATE));

    /** Longer than a singleton takes to fail over. */
    private static final Duration DELAY = Duration.ofSeconds(45);

    private BlackoutSteps() {}

    private static void cutAllPower(StepContext step) {
        LabHost before = step.cluster.resolve("singleton");
        cycle(step, StepKind.POWER_CUT, () -> onAll(step, LabHost::powerOff));
        step.cluster.await(
                "the singleton runs",
                () -> assertThat(step.cluster
                                .api("instances/" + SingletonWorkload.INSTANCE)
                                .at("/status/state")
                                .asString())
                        .isEqualTo("Running"));
        assertThat(step.cluster.resolve("singleton"))
                .as("the singleton has waited for its worker")
                .isEqualTo(before);
    }

    private static void shutDown(StepContext step) {
        cycle(step, StepKind.SHUTDOWN, () -> {
            step.attempt(() -> step.cluster.coveySlowly("cluster shutdown --yes"));
            onAll(step, LabHost::awaitPowerOff);
        });
    }

    private static void cycle(StepContext step, StepKind kind, Runnable switchOff) {
        ChaosCluster cluster = step.cluster;
        cluster.nodes.forEach(node -> step.record(kind, node));
        step.attempt(switchOff);
        List<LabHost> early = new ArrayList<>(cluster.nodes);
        early.remove(step.target());
        Collections.shuffle(early, new Random((long) cluster.clock.now()));
        cluster.log("all are off, and these boot first: "
                + early.stream().map(LabHost::name).toList());
        early.forEach(cluster::powerOn);
        step.attempt(() -> cluster.await("a master is active", () -> cluster.resolve("active")));
        TaskRunner.pause(DELAY);
        cluster.powerOn(step.target());
    }

    private static void onAll(StepContext step, Consumer<LabHost> action) {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            step.cluster.nodes.stream()
                    .map(node -> CompletableFuture.runAsync(() -> action.accept(node), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }
}
