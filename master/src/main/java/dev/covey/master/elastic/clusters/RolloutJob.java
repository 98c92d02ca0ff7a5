package dev.covey.master.elastic.clusters;

import dev.covey.master.elastic.balancers.BalancerDrainer;
import dev.covey.master.elastic.control.ClusterVersion;
import dev.covey.master.elastic.control.RolloutPhase;
import dev.covey.master.elastic.control.RolloutStatus;
import dev.covey.master.elastic.control.VersionHistory;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reports the progress of an elastic cluster's update until it completes or fails. The cluster's controller sees to
 * that, with or without this job: to cancel it ends the waiting only.
 *
 * @param time cluster time
 * @param pause lets that much time pass
 */
public record RolloutJob(NodeRequestBroker broker, Clock clock, InstantSource time, Consumer<Duration> pause)
        implements OperationJob {

    private static final String WAIT = "Wait for healthy instances";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private static final Duration BALANCERS_TIMEOUT = Duration.ofSeconds(60);

    @Override
    public String type() {
        return CreateElasticCluster.TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(WAIT);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        return follow(context, context.parameters(CreateElasticCluster.Parameters.class));
    }

    /** Goes through this job's stage, and returns its result. Blocks. */
    String follow(JobContext context, CreateElasticCluster.Parameters asked) throws InterruptedException {
        String id = asked.cluster();
        int version = asked.version();
        context.stage(WAIT);
        String lastMessage = "";
        long since = clock.nanos();
        boolean released = false;
        while (true) {
            context.step();
            // One view: a roll-back changes the specification and the state together.
            Resources resources = context.resources();
            RolloutStatus status = RolloutStatus.of(resources, id, version, time.instant());
            released = released
                    || logRelease(
                            context, ElasticState.of(resources.view(), id).flatMap(ElasticState::release), version);
            if (!status.phase().isRunning() || isStuck(context, resources, id, status, since)) {
                return end(context, resources, asked, status);
            }
            if (!status.message().equals(lastMessage) && !status.message().isEmpty()) {
                context.log(status.message());
                lastMessage = status.message();
            }
            pause.accept(POLL_INTERVAL);
        }
    }

    /**
     * Returns whether to stop waiting for a running rollout. A user who repeats a stalled rollout gets the whole
     * timeout again. A rollout has no deadline until the controller has seen it, and that wait has the same limit.
     */
    private boolean isStuck(JobContext context, Resources resources, String cluster, RolloutStatus status, long since) {
        Duration timeout = RolloutStatus.progressTimeout(spec(resources, cluster));
        if (status.deadline().isEmpty()) {
            return clock.since(since).compareTo(timeout) >= 0;
        }
        Instant started = resources
                .require(CoreKinds.OPERATION, context.operation())
                .meta()
                .createdAt();
        return status.phase() == RolloutPhase.STALLED && !time.instant().isBefore(started.plus(timeout));
    }

    /** Returns the result of the operation, or throws its failure. */
    private String end(
            JobContext context, Resources resources, CreateElasticCluster.Parameters asked, RolloutStatus status)
            throws InterruptedException {
        return switch (status.phase()) {
            case COMPLETE -> {
                Optional<String> late = awaitBalancers(context, asked.cluster());
                if (late.isPresent()) {
                    throw notServed(status.message() + ". " + late.get());
                }
                yield status.message();
            }
            case PAUSED, DEFERRED -> status.message();
            case BLOCKED -> unlessRequested(asked, "instance_stopped", status);
            case SUPERSEDED -> unlessRequested(asked, "superseded", status);
            case FAILED, ROLLED_BACK -> throw failure(context, resources, asked.cluster(), status);
            case RELEASING, PROGRESSING, STALLED -> throw failed("rollout_stuck", status.message());
        };
    }

    private static String unlessRequested(CreateElasticCluster.Parameters asked, String code, RolloutStatus status) {
        if (asked.requested()) {
            throw failed(code, status.message());
        }
        return status.message();
    }

    /** Logs the end of the failed instance's output, waits for the previous version, and returns the failure. */
    private ProblemException failure(JobContext context, Resources resources, String cluster, RolloutStatus status)
            throws InterruptedException {
        int version = status.version();
        ElasticSpec spec = spec(resources, cluster);
        ClusterVersion failed =
                new VersionHistory(resources.view(), cluster).find(version).orElseThrow();
        boolean ofRelease = ElasticState.of(resources.view(), cluster)
                .flatMap(state -> state.failedRelease(version))
                .isPresent();
        if (!ofRelease) {
            // The output of a release command is in the log already.
            ClusterVersion.Failure cause = failed.failure().orElseThrow();
            new LogTail(broker)
                    .lastLines(cause.node(), cause.instance(), version)
                    .forEach(context::log);
        }
        boolean wasDown = switch (spec.shape()) {
            case WorkloadShape.Job _ -> false;
            case WorkloadShape.StatefulService _ -> true;
            case WorkloadShape.StatelessService _, WorkloadShape.CloudServers _, WorkloadShape.VpnWorkers _ ->
                failed.port() != spec.listener().port();
        };
        return failed(
                ofRelease ? "release_failed" : "rollout_given_up",
                status.message()
                        + (spec.version() < version && wasDown ? awaitPreviousVersion(context, cluster, spec) : ""));
    }

    private static ElasticSpec spec(Resources resources, String cluster) {
        return ElasticSpec.of(resources.require(CoreKinds.CLUSTER, cluster).spec())
                .orElseThrow();
    }

    /**
     * An instance is healthy once one load balancer says so, and another may answer 503 until its own next check.
     * Returns a sentence if one still does not serve after a minute. Blocks.
     */
    public Optional<String> awaitBalancers(JobContext context, String cluster) throws InterruptedException {
        long since = clock.nanos();
        List<String> late = BalancerDrainer.workersNotServing(context.resources(), cluster);
        while (!late.isEmpty() && clock.since(since).compareTo(BALANCERS_TIMEOUT) < 0) {
            pause.accept(POLL_INTERVAL);
            context.step();
            late = BalancerDrainer.workersNotServing(context.resources(), cluster);
        }
        return late.stream()
                .findFirst()
                .map(worker -> "The load balancer on '%s' does not serve them. See 'covey loadbalancer list'."
                        .formatted(worker));
    }

    /** Returns the failure of a deploy whose version stays, but which some clients cannot reach. */
    public static ProblemException notServed(String why) {
        return failed("not_served", why);
    }

    /** Logs the end of the release command's output, and returns whether the command has ended. */
    private boolean logRelease(JobContext context, Optional<JobRun> latest, int version) throws InterruptedException {
        Optional<JobRun> ended =
                latest.filter(run -> run.version() == version && run.state() != JobRun.RunState.RUNNING);
        if (ended.isPresent()) {
            new LogTail(broker)
                    .lastLines(ended.get().node(), ended.get().instance(), version)
                    .forEach(context::log);
            if (ended.get().state() == JobRun.RunState.SUCCEEDED) {
                context.log(ended.get().message());
            }
        }
        return ended.isPresent();
    }

    /**
     * After a rollback in place or of its port, a cluster is down until its previous version serves again. That may
     * fail on what the other version has written. Returns a sentence to add to the failure if it does.
     */
    private String awaitPreviousVersion(JobContext context, String cluster, ElasticSpec spec)
            throws InterruptedException {
        long since = clock.nanos();
        while (true) {
            ElasticState state = ElasticState.of(context.resources().view(), cluster)
                    .orElseThrow(() -> failed(
                            "not_found",
                            "The %s has been deleted.".formatted(spec.shape().noun())));
            boolean listens = !spec.shape().hasWorkerBalancers()
                    || context.resources().list(ElasticKinds.LOAD_BALANCER).stream()
                            .map(Resource::spec)
                            .anyMatch(each -> each.cluster().equals(cluster)
                                    && each.drain().isEmpty()
                                    && each.listener().port() == spec.listener().port());
            if (state.healthy() > 0 && listens) {
                context.log("The previous version is healthy.");
                awaitBalancers(context, cluster).ifPresent(context::log);
                return "";
            }
            if (clock.since(since).compareTo(spec.lifecycle().timeout(true)) >= 0) {
                return " The previous version is not healthy either. "
                        + state.status().why();
            }
            pause.accept(POLL_INTERVAL);
            context.step();
        }
    }

    private static ProblemException failed(String code, String why) {
        return new ProblemException(new Problem.Failed(code, why.strip()));
    }
}
