package dev.covey.master.elastic.clusters;

import dev.covey.master.elastic.balancers.BalancerDrainer;
import dev.covey.master.elastic.control.ClusterVersion;
import dev.covey.master.elastic.control.ElasticStatusBuilder;
import dev.covey.master.elastic.control.ReleasePlanner;
import dev.covey.master.elastic.control.VersionHistory;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.ElasticState.Presence;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LifecyclePolicy;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.SecretBinding;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reports the progress of an elastic cluster's update until it completes or fails. The cluster's controller sees to
 * that, with or without this job: to cancel it ends the waiting only.
 *
 * @param pause lets that much time pass
 */
public record RolloutJob(NodeRequestBroker broker, Clock clock, Consumer<Duration> pause) implements OperationJob {

    private static final String WAIT = "Wait for healthy instances";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** How long a rollout may make no progress, beyond the waits that the cluster allows. */
    private static final Duration PROGRESS_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration BALANCERS_TIMEOUT = Duration.ofSeconds(20);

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
        String lastReason = "";
        Set<String> reached = new HashSet<>();
        long since = clock.nanos();
        Duration timeout = PROGRESS_TIMEOUT;
        boolean released = false;
        while (clock.since(since).compareTo(timeout) < 0) {
            context.step();
            // One view: a roll-back changes the specification and the state together.
            Resources resources = context.resources();
            Resource<ClusterSpec, ClusterStatus> cluster = resources.require(CoreKinds.CLUSTER, id);
            Optional<ElasticState> state = ElasticState.of(resources.view(), id);
            ElasticSpec spec = ElasticSpec.of(cluster.spec()).orElseThrow();
            timeout = timeout(spec);
            released = released || logRelease(context, state.flatMap(ElasticState::release), version);
            Optional<ClusterVersion.Failure> failure =
                    new VersionHistory(resources.view(), id).find(version).flatMap(ClusterVersion::failure);
            if (failure.isPresent()) {
                boolean ofRelease = state.flatMap(s -> s.failedRelease(version)).isPresent();
                logFailure(context, failure.get(), version, ofRelease);
                // A job has no instance that could become healthy again.
                boolean returns = spec.version() < version
                        && switch (spec.shape()) {
                            case WorkloadShape.Job _ -> false;
                            case WorkloadShape.StatefulService _ -> true;
                            case WorkloadShape.StatelessService _,
                                    WorkloadShape.CloudServers _,
                                    WorkloadShape.VpnWorkers _ -> hadOtherPort(resources, id, spec, version);
                        };
                throw failed(
                        ofRelease ? "release_failed" : "rollout_given_up",
                        failure.get().message() + (returns ? awaitPreviousVersion(context, id, spec) : ""));
            }
            Optional<String> end = state.flatMap(s -> end(spec, asked, s));
            if (end.isEmpty()) {
                end = state.flatMap(s -> canaryResult(resources, id, spec, s));
            }
            if (end.isEmpty()) {
                end = stoppedMember(resources, asked);
            }
            if (end.isPresent()) {
                return end.get()
                        + (spec.shape().hasWorkerBalancers()
                                        && state.orElseThrow().hasProven(version)
                                ? awaitBalancers(context, id)
                                : "");
            }
            String reason = state.map(s -> s.status().why()).orElse("");
            if (!reason.equals(lastReason) && !reason.isEmpty()) {
                context.log(reason);
                lastReason = reason;
            }
            // Only the first sentence (the healthy count) shows progress; error details keep
            // changing.
            if (reached.add(reason.split("\\. ", 2)[0])) {
                since = clock.nanos();
            }
            pause.accept(POLL_INTERVAL);
        }
        throw failed(
                "rollout_stuck",
                "Nothing has changed for %d minutes; the cluster keeps trying. %s"
                        .formatted(timeout.toMinutes(), lastReason));
    }

    /**
     * An instance is healthy once one load balancer says so, and another may answer 503 until its own next check.
     * Returns a sentence to add to the result if one still does not serve.
     */
    private String awaitBalancers(JobContext context, String cluster) throws InterruptedException {
        long since = clock.nanos();
        List<String> late = BalancerDrainer.workersNotServing(context.resources(), cluster);
        while (!late.isEmpty() && clock.since(since).compareTo(BALANCERS_TIMEOUT) < 0) {
            pause.accept(POLL_INTERVAL);
            context.step();
            late = BalancerDrainer.workersNotServing(context.resources(), cluster);
        }
        return late.isEmpty()
                ? ""
                : ". The load balancer on '%s' does not serve them yet; see 'covey loadbalancer list'."
                        .formatted(late.getFirst());
    }

    private static Duration timeout(ElasticSpec spec) {
        LifecyclePolicy lifecycle = spec.lifecycle();
        return PROGRESS_TIMEOUT
                .plus(lifecycle.timeout(true))
                .plusSeconds(spec.rollout().minReady())
                .plus(spec.listener().drainTimeout())
                .plusSeconds(lifecycle.releaseCommand().isEmpty() ? 0 : lifecycle.releaseTimeoutSeconds());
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

    /** Logs the end of the failed instance's output. That of a release command is in the log already. */
    private void logFailure(JobContext context, ClusterVersion.Failure failure, int version, boolean ofRelease)
            throws InterruptedException {
        if (!ofRelease) {
            new LogTail(broker)
                    .lastLines(failure.node(), failure.instance(), version)
                    .forEach(context::log);
        }
    }

    private static boolean hadOtherPort(Resources resources, String cluster, ElasticSpec restored, int failedVersion) {
        return new VersionHistory(resources.view(), cluster)
                .find(failedVersion)
                .filter(failed -> failed.port() != restored.listener().port())
                .isPresent();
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
                    .orElseThrow(() -> failed("not_found", "The cluster has been deleted."));
            boolean listens = !spec.shape().hasWorkerBalancers()
                    || context.resources().list(ElasticKinds.LOAD_BALANCER).stream()
                            .map(Resource::spec)
                            .anyMatch(each -> each.cluster().equals(cluster)
                                    && each.drain().isEmpty()
                                    && each.listener().port() == spec.listener().port());
            if (state.healthy() > 0 && listens) {
                String late = awaitBalancers(context, cluster);
                context.log("The previous version is healthy" + (late.isEmpty() ? "." : late));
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

    private static Optional<String> end(ElasticSpec spec, CreateElasticCluster.Parameters asked, ElasticState state) {
        int version = asked.version();
        if (spec.version() != version && !state.hasProven(version)) {
            String superseded = "A newer change superseded this update.";
            if (asked.requested()) {
                throw failed("superseded", superseded);
            }
            return Optional.of(superseded);
        }
        if (state.hasProven(version)) {
            return Optional.of(
                    spec.shape() instanceof WorkloadShape.Job
                            ? "The job is ready to run"
                            : ElasticStatusBuilder.instancesAre(state.healthy()) + " healthy");
        }
        boolean lazy = spec.rollout().mode() == RolloutPolicy.Mode.LAZY;
        return lazy
                        && !ReleasePlanner.blocks(spec, state)
                        && state.proven()
                                .filter(p -> !SecretBinding.isRotated(p.member(), spec.member()))
                                .isPresent()
                ? Optional.of("Only instances created from now on use the new settings. "
                        + state.status().why())
                : Optional.empty();
    }

    /** A stateful member that a user has stopped gets no version, so there is nothing to wait for. */
    private static Optional<String> stoppedMember(Resources resources, CreateElasticCluster.Parameters asked) {
        Optional<String> why = StatefulClusters.members(resources, asked.cluster())
                .filter(member -> !member.spec().wantsToRun())
                .findFirst()
                .map(member -> "Instance '%1$s' is stopped. It gets this version after 'covey instance start %1$s'."
                        .formatted(member.name()));
        if (why.isPresent() && asked.requested()) {
            throw failed("instance_stopped", why.get());
        }
        return why;
    }

    /** Returns the result once the canary instances are healthy; empty until then. */
    private static Optional<String> canaryResult(Resources resources, String id, ElasticSpec spec, ElasticState state) {
        long fresh = resources.list(GuestKinds.INSTANCE).stream()
                .filter(i -> i.spec()
                        .owner()
                        .filter(o -> o.cluster().equals(id))
                        .flatMap(InstanceSpec.Owner::memberVersion)
                        .filter(version -> version == spec.version())
                        .isPresent())
                .map(i -> state.seen().get(i.id()))
                .filter(seen -> seen != null && seen.presence() == Presence.HEALTHY)
                .count();
        int canary = spec.rollout().canary();
        // An old instance leaves only when a new one has stayed healthy for the time that the roll-out demands.
        boolean replaced = state.leaving().isEmpty() && state.seen().size() <= state.size();
        return canary > 0 && fresh >= canary && replaced
                ? Optional.of("%d of %s updated. 'covey cluster rollout' replaces the others."
                        .formatted(fresh, ElasticStatusBuilder.instancesAre(state.size())))
                : Optional.empty();
    }

    private static ProblemException failed(String code, String why) {
        return new ProblemException(new Problem.Failed(code, why.strip()));
    }
}
