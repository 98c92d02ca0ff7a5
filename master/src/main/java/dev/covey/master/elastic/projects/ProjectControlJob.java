package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.elastic.control.StopPlanner;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.instances.tasks.RestartMember;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.FieldChecks;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Stops or restarts the services of a project, in the order of their dependencies. Neither makes a version, so the next
 * deploy or start runs everything again.
 */
public record ProjectControlJob(
        Action action, JobCommandRunner steps, StoreSealer seals, Clock clock, Consumer<Duration> pause)
        implements OperationJob {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** What it does. */
    public enum Action {
        STOP("project-stop", "Stop the services"),
        RESTART("project-restart", "Restart the services");

        private final String type;
        private final String stage;

        Action(String type, String stage) {
            this.type = type;
            this.stage = stage;
        }
    }

    /** The services are names within the project, separated by commas. */
    @StoredAt("parameters/project-control")
    record Parameters(String project, String services) {}

    /** Returns the command that starts it for some services, or for all if none is named. */
    static Command start(Action action, String operation, String name, List<String> services) {
        return new KindCommand(CoreKinds.OPERATION, "start", action.type.replace('-', '.'), context -> {
            FeatureLevel.of(context.resources().view()).require(3, "Stopping or restarting a project");
            var project = context.resources().find(ElasticKinds.PROJECT, name);
            Set<String> all = new TreeSet<>(project.spec().services().keySet());
            services.forEach(
                    each -> FieldChecks.that(all.contains(each), "services", "among " + String.join(", ", all), each));
            return ProjectOperations.start(
                    context,
                    operation,
                    action.type,
                    project.name(),
                    new Parameters(project.name(), String.join(",", services.isEmpty() ? all : services)));
        });
    }

    @Override
    public String type() {
        return action.type;
    }

    @Override
    public List<String> stages() {
        return List.of(action.stage);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext job) throws InterruptedException {
        Parameters asked = job.parameters(Parameters.class);
        ProjectOperations.requireNewest(job, job.resources(), asked.project());
        job.stage(action.stage);
        var project = job.resources().find(ElasticKinds.PROJECT, asked.project());
        List<List<String>> layers =
                layers(job.resources(), project.id(), List.of(asked.services().split(",", -1)));
        for (List<String> layer : action == Action.STOP ? layers.reversed() : layers) {
            Map<String, String> services = new TreeMap<>(project.spec().services());
            services.keySet().retainAll(layer);
            switch (action) {
                case STOP -> stop(job, project, services);
                case RESTART -> restart(job, services);
            }
        }
        return action == Action.STOP
                ? "The services are stopped. Start them with: covey project start " + project.name()
                : "The services that were running are restarted.";
    }

    /** Divides services into groups, each of which depends only on earlier ones. */
    private List<List<String>> layers(Resources resources, String project, List<String> services) {
        Optional<ProjectDefinition> definition = ProjectVersion.list(resources.view(), project).stream()
                .filter(version -> version.phase() != ProjectVersion.DeployPhase.ROLLED_BACK)
                .findFirst()
                .map(version -> version.open(project, seals));
        Map<String, Integer> depths = new HashMap<>();
        return List.copyOf(services.stream()
                .collect(Collectors.groupingBy(
                        service -> definition
                                .map(all -> depth(all, service, depths))
                                .orElse(0),
                        TreeMap::new,
                        Collectors.toList()))
                .values());
    }

    private static int depth(ProjectDefinition definition, String service, Map<String, Integer> known) {
        if (known.putIfAbsent(service, 0) == null) {
            known.put(
                    service,
                    definition.service(service).stream()
                            .flatMap(found -> found.dependsOn().stream())
                            .mapToInt(need -> depth(definition, need.service(), known) + 1)
                            .max()
                            .orElse(0));
        }
        return known.getOrDefault(service, 0);
    }

    private void stop(JobContext job, Resource<ProjectSpec, NoStatus> project, Map<String, String> services)
            throws InterruptedException {
        run(
                job,
                "stop " + services,
                ProjectPlan.command(
                        "stop",
                        project.id(),
                        "name " + project.name(),
                        changes -> changes.write(
                                builder -> ProjectStop.mark(changes.resources(), services.values(), true, builder))));
        while (services.values().stream().anyMatch(id -> StopPlanner.isStopping(job.resources(), id))) {
            job.step();
            pause.accept(POLL_INTERVAL);
        }
        services.keySet().forEach(name -> job.log(name + ": It is stopped."));
    }

    /** One instance at a time, so that a service with several fails no request. */
    private void restart(JobContext job, Map<String, String> services) throws InterruptedException {
        for (var service : services.entrySet()) {
            for (var member : ProjectPlan.members(job.resources(), service.getValue())
                    .filter(each -> each.spec().wantsToRun())
                    .toList()) {
                run(job, "restart " + member.id(), new RestartMember(member.id()));
                long since = clock.nanos();
                while (!isBack(job.resources(), service.getValue(), member.id(), clock.since(since))) {
                    job.step();
                    pause.accept(POLL_INTERVAL);
                }
                job.log("%s: '%s' is restarted.".formatted(service.getKey(), member.name()));
            }
        }
    }

    /** Returns whether an instance is healthy again, or gone. Throws if it will not be. */
    private static boolean isBack(Resources resources, String service, String instance, Duration waited) {
        var found = resources.get(GuestKinds.WORKER_INSTANCE, instance);
        if (found.isEmpty()) {
            return true;
        }
        var member = found.get();
        ElasticState state = ElasticState.of(resources.view(), service).orElseThrow();
        boolean started = member.spec().pendingRequest().isEmpty()
                && member.status()
                        .flatMap(InstanceStatus::applied)
                        .filter(applied -> applied.generation() == member.meta().generation())
                        .isPresent();
        if (started
                && Optional.ofNullable(state.seen().get(instance))
                        .filter(seen -> seen.presence() == ElasticState.Presence.HEALTHY)
                        .isPresent()) {
            return true;
        }
        ElasticSpec spec =
                resources.require(ElasticKinds.ELASTIC_CLUSTER, service).spec().definition();
        Duration limit = spec.lifecycle()
                .timeout(true)
                .multipliedBy(2)
                .plus(spec.listener().drainTimeout())
                .plusSeconds(member.spec().options().shutdownSeconds());
        if (ProjectPlan.hasFailedForGood(member) || waited.compareTo(limit) > 0) {
            throw ProjectOperations.failed(
                    "restart_failed",
                    "Instance '%s' is not healthy after its restart. %s"
                            .formatted(member.name(), state.status().why()));
        }
        return false;
    }

    private void run(JobContext job, String step, Command command) throws InterruptedException {
        steps.run(job, Sha256Digests.hex(step).substring(0, 16), command);
    }
}
