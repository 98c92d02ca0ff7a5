package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.elastic.control.ProjectVersion.DeployPhase;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.platform.operations.DueOperation;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.operations.RecurringOperation;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Returns all services of a project to the version before, after one has failed and was rolled back while it was still
 * being watched (decision 142). The deploy itself has ended by then. The operation always fails, with the cause.
 */
public record LateRollbackJob(ProjectDeployJob deploys) implements OperationJob {
    private static final String TYPE = "project-late-rollback";

    /** The project's name, and the number of the version that has failed. */
    @StoredAt("parameters/project-late-rollback")
    record Parameters(String project, int version) {}

    /** Starts the job when it is due. The key is a project's id. */
    public record Trigger() implements RecurringOperation {
        @Override
        public String name() {
            return "late-rollbacks";
        }

        @Override
        public Set<String> inputs() {
            return Set.of(ElasticState.PREFIX, ProjectVersion.PREFIX);
        }

        @Override
        public Collection<String> keys(StoreView view) {
            return view.ids(ElasticKinds.PROJECT);
        }

        @Override
        public Optional<Run> next(String id, ReconcileContext context) {
            Resources resources = context.untrackedResources();
            var project = resources.require(ElasticKinds.PROJECT, id);
            return whyDue(resources, project)
                    .filter(_ -> ProjectOperations.running(context.resources(), project.name())
                            .findAny()
                            .isEmpty())
                    .map(_ -> ProjectVersion.list(resources.view(), id).getFirst())
                    .flatMap(version -> {
                        var due = new DueOperation(
                                TYPE, project.name(), new Parameters(project.name(), version.number()));
                        boolean begun = resources.stream(CoreKinds.OPERATION)
                                .anyMatch(other -> other.spec().type().equals(TYPE)
                                        && other.spec().parameters().equals(due.parameters())
                                        && !other.meta().createdAt().isBefore(version.createdAt()));
                        return Optional.of(new Run(context.time(), due, id + " " + version.number()))
                                .filter(_ -> !begun);
                    });
        }
    }

    /** Returns why the newest version has failed, if it counts as deployed and has changed the service that failed. */
    private static Optional<String> whyDue(Resources resources, Resource<ProjectSpec, NoStatus> project) {
        List<ProjectVersion> versions = ProjectVersion.list(resources.view(), project.id());
        List<ProjectVersion> deployed =
                versions.stream().filter(ProjectVersion::isDeployed).toList();
        if (deployed.size() < 2 || !versions.getFirst().isDeployed()) {
            return Optional.empty();
        }

        return new TreeMap<>(deployed.getFirst().rollouts())
                .entrySet().stream()
                        .filter(rollout -> !rollout.getValue()
                                .equals(deployed.get(1).rollouts().get(rollout.getKey())))
                        .flatMap(rollout -> ElasticState.of(
                                resources.view(), project.spec().services().getOrDefault(rollout.getKey(), ""))
                                .filter(state -> state.refused() == rollout.getValue())
                                .flatMap(ElasticState::refusal)
                                .map(refusal -> "Service '%s' has failed soon after the deploy. %s"
                                        .formatted(rollout.getKey(), refusal.message()))
                                .stream())
                        .findFirst();
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(ProjectDeployJob.DEPLOY);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext job) throws InterruptedException {
        String name = job.parameters(Parameters.class).project();
        String id = job.resources().find(ElasticKinds.PROJECT, name).id();
        job.stage(ProjectDeployJob.DEPLOY);

        deploys.steps().run(job, "begin", ProjectPlan.command("deploy", id, "name " + name, changes -> {
            Resources resources = changes.resources();
            String why = whyDue(resources, resources.require(ElasticKinds.PROJECT, id))
                    .orElseThrow(() -> ProjectOperations.failed("superseded", "The project has changed since."));
            ProjectVersion failed = ProjectVersion.list(resources.view(), id).getFirst();
            changes.write(builder -> builder.put(
                    failed.row(id),
                    failed.with()
                            .attempt(ProjectDeployJob.attemptOf(job))
                            .phase(DeployPhase.ROLLING_BACK)
                            .why(why)
                            .build()));
        }));
        var nothing = new ProjectDefinition(List.of(), List.of());
        return deploys.deploy(
                job, new DeployOrder(id, name, "", nothing, Map.of(), Map.of(), Optional.empty()), Map.of());
    }
}
