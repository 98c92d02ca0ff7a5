package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.clusters.LogTail;
import dev.covey.master.elastic.clusters.StartRun;
import dev.covey.master.elastic.control.ClusterVersion;
import dev.covey.master.elastic.control.ElasticStatusBuilder;
import dev.covey.master.elastic.control.RolloutPhase;
import dev.covey.master.elastic.control.RolloutStatus;
import dev.covey.master.elastic.control.VersionHistory;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.HealthCheckState;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.master.guests.instances.tasks.RestartMember;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.HealthCheck;
import dev.covey.model.elastic.ProjectDefinition.ServiceDefinition;
import dev.covey.model.elastic.ProjectDefinition.ServiceDependency;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Brings all services of a project to one version, each as soon as those that it needs are ready. Used once, on a job's
 * thread. A new instance continues the work of an interrupted one, because the version's row has its progress.
 */
final class ProjectRollout {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** A service that only has to be started, and is not healthy after this time, may be waiting for its dependants. */
    private static final Duration STARTED_AFTER = Duration.ofSeconds(30);

    /** A new service may crash a few times while its database is being initialized. */
    private static final Duration FIRST_CRASHES_END = Duration.ofSeconds(60);

    /** How long load balancers take to get new settings and to report on them. */
    private static final Duration REPORT_DELAY = Duration.ofSeconds(5);

    /** Whether it deploys a version, or undoes one that has failed. */
    enum Direction {
        FORWARD,
        BACK
    }

    /**
     * A service that has been given its version.
     *
     * @param since monotonic time, in nanoseconds
     * @param settling how long its health says nothing about the change
     */
    private record Written(String id, int version, HealthCheck check, long since, Duration settling) {}

    private final ProjectDeployJob owner;
    private final JobContext job;
    private final ProjectTarget target;
    private final Direction direction;
    private final Map<String, Written> written = new HashMap<>();
    private final Set<String> ready = new HashSet<>();
    private final Map<String, String> lastMessages = new HashMap<>();
    private final List<String> notServed = new ArrayList<>();

    ProjectRollout(ProjectDeployJob owner, JobContext job, ProjectTarget target, Direction direction) {
        this.owner = owner;
        this.job = job;
        this.target = target;
        this.direction = direction;
    }

    /** Returns once all services are healthy and the removed ones are deleted, or throws the first failure. Blocks. */
    void run() throws InterruptedException {
        // A rollback restores every service, even if one that it depends on stays broken.
        var waits = new ServiceOrder(target, job.resources()).waits(direction == Direction.FORWARD);
        while (true) {
            if (direction == Direction.FORWARD) {
                job.step();
            } else {
                job.confirmLeadership();
            }
            for (var service : waits.entrySet()) {
                if (!written.containsKey(service.getKey())
                        && service.getValue().stream().allMatch(this::isMet)) {
                    write(target.definition().service(service.getKey()).orElseThrow());
                }
            }
            // A service may crash while the deploy still waits for others.
            ready.removeIf(service -> direction == Direction.FORWARD && wasRolledBack(service));
            for (String service : waits.keySet()) {
                if (written.containsKey(service) && !ready.contains(service) && isReady(service)) {
                    ready.add(service);
                }
            }
            if (ready.size() == waits.size()) {
                break;
            }
            owner.rollouts().pause().accept(POLL_INTERVAL);
        }
        commit("clean up", "name " + target.name(), new DeploySteps(target, owner.seals())::cleanUp);
    }

    /** Says which healthy service a load balancer does not serve. A rollback would not repair that. */
    Optional<String> notServed() {
        return notServed.stream().findFirst();
    }

    private void commit(String step, String detail, Consumer<ChangeSequence> work) throws InterruptedException {
        String key = Sha256Digests.hex(direction + " " + step + " " + target.images())
                .substring(0, 16);
        owner.steps().run(job, key, ProjectPlan.command("deploy", target.id(), detail, work));
    }

    private boolean wasRolledBack(String name) {
        Written service = Objects.requireNonNull(written.get(name));
        return ElasticState.of(job.resources().view(), service.id())
                .filter(state -> state.refused() == service.version())
                .isPresent();
    }

    private boolean isMet(ServiceDependency need) {
        Written other = written.get(need.service());
        return ready.contains(need.service())
                || (other != null && isNewAndHealthy(other))
                || (other != null
                        && !need.healthy()
                        && hasWaited(other, STARTED_AFTER)
                        && ProjectPlan.members(job.resources(), other.id())
                                .anyMatch(member -> member.status()
                                        .filter(status -> status.state() == InstanceStatus.State.RUNNING)
                                        .isPresent()));
    }

    /** A new service is ready only once it has stayed healthy for a moment, which its dependants need not wait for. */
    private boolean isNewAndHealthy(Written service) {
        return service.version() == 1
                && ElasticState.of(job.resources().view(), service.id())
                        .filter(state -> state.proven().isEmpty() && state.healthy() >= Math.max(1, state.size()))
                        .isPresent();
    }

    private boolean hasWaited(Written service, Duration time) {
        return owner.rollouts().clock().since(service.since()).compareTo(time) >= 0;
    }

    private void write(ServiceDefinition service) throws InterruptedException {
        Optional<ElasticSpec> before = target.existing(job.resources(), service.name())
                .map(old -> old.spec().definition());
        String key = (direction == Direction.BACK ? "back:" : "") + service.name();
        commit("write " + service.name(), "name %s, service %s".formatted(target.name(), service.name()), changes -> {
            int version = new DeploySteps(target, owner.seals()).write(changes, service);
            if (before.filter(old -> old.version() == version && direction == Direction.FORWARD)
                    .isPresent()) {
                startEnded(changes, service);
            }
            ProjectDeployJob.updateVersion(changes, job, target.id(), row -> {
                Map<String, Integer> rollouts = new TreeMap<>(row.rollouts());
                rollouts.put(key, version);
                return row.withRollouts(rollouts);
            });
        });
        Resources resources = job.resources();
        var cluster = target.existing(resources, service.name())
                .orElseThrow(() -> failure(service.name(), "It was deleted."));
        int version = ProjectDeployJob.versionOf(resources, job, target.id())
                .orElseThrow()
                .rollouts()
                .getOrDefault(key, 0);
        ElasticSpec.ListenerSpec listener = cluster.spec().definition().listener();
        // No rollout tests a change such as a new health path, so the next checks must.
        boolean untested = before.filter(
                        old -> old.version() == version && !old.listener().equals(listener))
                .isPresent();
        Duration settling = untested
                ? REPORT_DELAY
                        .plusSeconds(listener.backend().healthIntervalSeconds())
                        .plusSeconds(listener.backend().healthTimeoutSeconds())
                : Duration.ZERO;
        written.put(
                service.name(),
                new Written(
                        cluster.id(),
                        version,
                        HealthCheck.of(listener),
                        owner.rollouts().clock().nanos(),
                        settling));
    }

    /** As in Docker, a deploy starts a service that has failed and was left stopped. */
    private void startEnded(ChangeSequence changes, ServiceDefinition service) {
        String id = target.existing(changes.resources(), service.name())
                .orElseThrow()
                .id();
        ProjectPlan.members(changes.resources(), id)
                .filter(ProjectPlan::hasFailedForGood)
                .toList()
                .forEach(member -> changes.add(new RestartMember(member.id())));
    }

    private boolean isReady(String name) throws InterruptedException {
        Written service = Objects.requireNonNull(written.get(name));
        Resources resources = job.resources();
        ElasticSpec spec = target.existing(resources, name)
                .orElseThrow(() -> failure(name, "It was deleted."))
                .spec()
                .definition();
        if (spec.stopped()) {
            job.log(name + ": It is stopped.");
            return true;
        }
        // A new value of a secret may have started a newer version since.
        RolloutStatus status = RolloutStatus.of(
                resources,
                service.id(),
                service.version(),
                owner.rollouts().time().instant());
        if (status.phase() == RolloutPhase.SUPERSEDED) {
            status = RolloutStatus.of(
                    resources,
                    service.id(),
                    spec.version(),
                    owner.rollouts().time().instant());
        }
        boolean released = ElasticState.of(resources.view(), service.id())
                .flatMap(state -> state.failedRelease(service.version()))
                .isEmpty();
        if (ElasticState.of(resources.view(), service.id())
                .filter(state -> state.status().state() == ClusterStatus.State.STOPPED)
                .isPresent()) {
            return false; // its controller has yet to start it
        }
        return switch (status.phase()) {
            case COMPLETE -> isServing(name, service, spec, resources);
            case RELEASING, PROGRESSING, SUPERSEDED -> waiting(name, status.message());
            case FAILED ->
                (released && !hasEnded(resources, service) && !hasWaited(service, FIRST_CRASHES_END))
                        ? waiting(name, status.message())
                        : fail(name, service, status);
            case ROLLED_BACK, BLOCKED, PAUSED, DEFERRED -> fail(name, service, status);
            case STALLED ->
                hasWaited(service, RolloutStatus.progressTimeout(spec))
                        ? fail(name, service, status)
                        : waiting(name, status.message());
        };
    }

    /** A version that was healthy once is complete, whatever has happened to its instances since. */
    private boolean isServing(String name, Written service, ElasticSpec spec, Resources resources)
            throws InterruptedException {
        ElasticState state = ElasticState.of(resources.view(), service.id()).orElseThrow();
        Optional<ElasticState.Refusal> undone = state.healthCheck().flatMap(HealthCheckState::undone);
        if (undone.isPresent() && !HealthCheck.of(spec.listener()).equals(service.check())) {
            throw failure(name, undone.get().message());
        }
        boolean predecessor = PlacedVolume.attachedTo(
                        resources, spec.member().onWorker().orElseThrow())
                .stream()
                .flatMap(volume -> volume.orphanedUsers(resources))
                .findAny()
                .isPresent();
        if (state.healthy() < Math.min(state.size(), spec.scale().minSize()) || predecessor) {
            if (hasEnded(resources, service)
                    || hasWaited(service, spec.lifecycle().timeout(true).plus(service.settling()))) {
                throw failure(name, state.status().why());
            }
            return waiting(name, state.status().why());
        }
        if (!hasWaited(service, service.settling())) {
            return false;
        }
        if (spec.shape() instanceof WorkloadShape.Job) {
            return direction == Direction.BACK
                    || target.repeats().isPresent()
                    || !target.definition().service(name).orElseThrow().runsOnDeploy()
                    || hasRun(name, service);
        }
        logRelease(name, service, state);
        if (ProjectPlan.hasCompleted(resources, service.id())) {
            job.log(name + ": It has exited with 0, and is not started again.");
            return true;
        }
        String healthy = "%s: %s healthy.".formatted(name, ElasticStatusBuilder.instancesAre(state.healthy()));
        if (direction == Direction.FORWARD) {
            owner.rollouts().awaitBalancers(job, service.id()).ifPresent(why -> notServed.add(healthy + " " + why));
        }
        job.log(healthy);
        return true;
    }

    private static boolean hasEnded(Resources resources, Written service) {
        return ProjectPlan.members(resources, service.id()).anyMatch(ProjectPlan::hasFailedForGood);
    }

    private void logRelease(String name, Written service, ElasticState state) throws InterruptedException {
        Instant started = job.resources()
                .require(CoreKinds.OPERATION, job.operation())
                .meta()
                .createdAt();
        Optional<JobRun> run = state.release()
                .filter(each ->
                        each.version() == service.version() && !each.startedAt().isBefore(started));
        if (run.isPresent()) {
            logOutput(name, run.get().node(), run.get().instance(), service.version());
        }
    }

    private boolean hasRun(String name, Written service) throws InterruptedException {
        String instance = owner.steps().once(job, "run " + name + " " + service.version(), () -> {
            owner.steps()
                    .run(
                            job,
                            "start %.16s".formatted(Sha256Digests.hex(name + " " + service.version())),
                            new StartRun(service.id(), List.of()));
            return JobRun.list(job.resources().view(), service.id()).stream()
                    .filter(run -> run.trigger() == JobRun.RunTrigger.REQUEST)
                    .findFirst()
                    .orElseThrow()
                    .instance();
        });
        JobRun run = JobRun.find(job.resources().view(), instance)
                .orElseThrow(() -> failure(name, "The record of its run is gone."));
        if (run.state() == JobRun.RunState.RUNNING) {
            return waiting(name, run.message());
        }
        logOutput(name, run.node(), run.instance(), 0);
        if (run.state() == JobRun.RunState.FAILED) {
            throw failure(name, run.message());
        }
        job.log(name + ": " + run.message());
        return true;
    }

    private boolean waiting(String name, String message) {
        if (!message.isEmpty() && !message.equals(lastMessages.put(name, message))) {
            job.log(name + ": " + message);
        }
        return false;
    }

    private boolean fail(String name, Written service, RolloutStatus status) throws InterruptedException {
        var cause = new VersionHistory(job.resources().view(), service.id())
                .find(status.version())
                .flatMap(ClusterVersion::failure);
        if (cause.isPresent()) {
            logOutput(name, cause.get().node(), cause.get().instance(), status.version());
        }
        throw failure(name, status.message());
    }

    private void logOutput(String name, String node, String instance, int version) throws InterruptedException {
        new LogTail(owner.rollouts().broker())
                .lastLines(node, instance, version)
                .forEach(line -> job.log(name + ": " + line));
    }

    private static ProblemException failure(String service, String why) {
        return ProjectOperations.failed("deploy_failed", "Service '%s' has failed. %s".formatted(service, why));
    }
}
