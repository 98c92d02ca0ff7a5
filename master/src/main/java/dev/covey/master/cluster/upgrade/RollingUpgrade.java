package dev.covey.master.cluster.upgrade;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.cluster.membership.join.VersionSkewPolicy;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.UpgradeOrder;
import dev.covey.wire.v1.UpgradeReport;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** One master's run of an {@link UpgradeJob}. Blocks; for one thread, used once. */
final class RollingUpgrade {

    private static final Duration STAGE_TIMEOUT = Duration.ofMinutes(30);

    private static final int MAX_CONCURRENT_DOWNLOADS = 8;

    private final UpgradeJob job;
    private final JobContext context;
    private final UpgradeTarget target;
    private final RollingRestart rolling;

    /** Covers a failed start and the node's own rollback. */
    private final Duration restartTimeout;

    private record Step(String node, String name, UpgradeOrder order) {}

    RollingUpgrade(UpgradeJob job, JobContext context) {
        this.job = job;
        this.context = context;
        this.rolling =
                new RollingRestart(context, job.quorum(), job.clock(), TaskRunner::pause, RollingUpgrade::stopped);
        this.target = context.parameters(UpgradeTarget.Parameters.class).target();
        this.restartTimeout = Duration.ofSeconds(target.timeoutSeconds()).plusMinutes(3);
    }

    String run() throws InterruptedException, IOException {
        context.stage(UpgradeJob.DISTRIBUTE);
        UpgradeState state = new UpgradeState(context.resources());
        // A retry may come long after the plan was checked.
        state.requireIdle(context.operation());
        VersionSkewPolicy.fault(target.version(), state.resources()).ifPresent(problem -> {
            throw new ProblemException(problem);
        });
        List<Step> steps = new ArrayList<>();
        for (var node : state.nodes().stream()
                .sorted(UpgradeRole.order(job.quorum().view()))
                .toList()) {
            if (target.nodes().contains(node.id())) {
                prepare(node).ifPresent(steps::add);
            }
        }
        for (List<Step> batch : steps.stream()
                .gather(Gatherers.windowFixed(MAX_CONCURRENT_DOWNLOADS))
                .toList()) {
            stage(batch);
        }
        job.releases().downloads().keepOnly(Set.of());
        context.stage(UpgradeJob.RESTART);
        for (Step step : steps) {
            restart(step);
        }
        return "Nodes changed to Covey %s: %d."
                .formatted(target.version(), target.nodes().size());
    }

    /** Waits out a restart that an earlier master ordered, and downloads what the node lacks. */
    private Optional<Step> prepare(Resource<NodeSpec, NodeStatus> node) throws InterruptedException, IOException {
        UpgradeOrder.Builder order = UpgradeOrder.newBuilder()
                .setAttempt(context.operation() + "/" + context.spec().attempt())
                .setVersion(target.version())
                .setTimeoutSeconds(target.timeoutSeconds());
        UpgradeReport report = settled(new Step(node.id(), node.name(), order.build()));
        if (report.getVersion().equals(target.version())) {
            return Optional.empty();
        }
        ReleaseRepository.Artifact artifact = target.packages().get(report.getArchitecture());
        if (artifact != null) {
            order.setDigest(artifact.digest());
            if (!settled(new Step(node.id(), node.name(), order.build())).getStaged()) {
                order.setLength(Files.size(job.releases().download(artifact)));
            }
        }
        return Optional.of(new Step(node.id(), node.name(), order.build()));
    }

    private UpgradeReport settled(Step step) throws InterruptedException {
        return rolling.await(
                step.name(),
                "answer",
                restartTimeout,
                () -> send(step, UpgradeOrder.Action.REPORT).filter(report -> !report.getSwitching()));
    }

    private void stage(List<Step> batch) throws InterruptedException {
        context.step();
        batch.forEach(step -> send(step, UpgradeOrder.Action.STAGE));
        for (Step step : batch) {
            rolling.await(
                    step.name(),
                    "unpack the package",
                    STAGE_TIMEOUT,
                    () -> send(step, UpgradeOrder.Action.STAGE).filter(UpgradeReport::getStaged));
        }
    }

    private void restart(Step step) throws InterruptedException {
        rolling.awaitTurn(step.node(), step.name());
        Set<String> failedBefore = failedWorkloads(step);
        context.log("restarting '%s' with Covey %s".formatted(step.name(), target.version()));
        rolling.await(
                step.name(),
                "come back healthy",
                restartTimeout,
                () -> send(step, UpgradeOrder.Action.SWITCH)
                        .filter(report ->
                                !report.getSwitching() && report.getVersion().equals(target.version())));
        rolling.awaitDatabase(step.node(), step.name());
        rolling.await(
                step.name(),
                "serve its workloads again",
                Duration.ofSeconds(target.timeoutSeconds()),
                () -> Optional.of(failedWorkloads(step)).filter(failedBefore::containsAll));
        context.log("'%s' is healthy".formatted(step.name()));
    }

    private Set<String> failedWorkloads(Step step) {
        return job.workloads()
                .ask(product -> product.failedOn(context.resources(), step.node()))
                .collect(Collectors.toSet());
    }

    private Optional<UpgradeReport> send(Step step, UpgradeOrder.Action action) {
        Optional<UpgradeReport> report = job.nodes()
                .send(step.node(), step.order().toBuilder().setAction(action).build());
        String failure = report.map(UpgradeReport::getFailure).orElse("");
        if (!failure.isEmpty()) {
            throw rolling.stop("Node '%s' failed. %s".formatted(step.name(), ObservedNode.cut(failure)));
        }
        return report;
    }

    private static Problem stopped(String why) {
        return new Problem.Failed(
                "upgrade_stopped",
                why
                        + " The upgrade has stopped. If 'covey upgrade status' shows"
                        + " upgraded nodes, 'covey upgrade --back' returns them.");
    }
}
