package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.clusters.RolloutJob;
import dev.covey.master.elastic.control.ClusterVersion;
import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.elastic.control.ProjectVersion.DeployPhase;
import dev.covey.master.guests.images.ImagePullJob;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.version.RecoveryRecord;
import dev.covey.model.Key;
import dev.covey.model.ProblemException;
import dev.covey.model.SealedSecret;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.model.json.StoredJson;
import dev.covey.runtime.resource.Resources;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Deploys a project: it pulls all images, checks all changes, and only then makes them. If a service fails or the
 * operation is cancelled, all services return to the version before. Any master resumes it (decision 124).
 */
public record ProjectDeployJob(ImagePullJob images, RolloutJob rollouts, JobCommandRunner steps, StoreSealer seals)
        implements OperationJob {

    static final String TYPE = "project-deploy";
    static final String CHECK = "Check all changes";
    static final String DEPLOY = "Deploy the services";

    /** The two limits are separate, so that failed attempts cannot displace the versions that worked. */
    private static final int KEPT_DEPLOYED = 5;

    private static final int KEPT_OTHERS = 3;

    /** The {@link DeployOrder} is sealed for the operation's row. */
    @StoredAt("parameters/project-deploy")
    record Parameters(String project, SealedSecret sealed) {}

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return Stream.concat(images.stages().stream(), Stream.of(CHECK, DEPLOY)).toList();
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext job) throws InterruptedException, IOException {
        String text = seals.open(
                new Key(CoreKinds.OPERATION, job.operation()).specRow(),
                job.parameters(Parameters.class).sealed());
        DeployOrder order = StoredJson.read(Json.utf8(text), DeployOrder.class);
        Map<String, String> pulled = new TreeMap<>(order.images());
        try (var pulls = new ProjectPulls(images, steps, job)) {
            pulled.putAll(pulls.all(order.pulls()));
        }
        return deploy(job, order, pulled);
    }

    /**
     * Goes through the stages {@link #CHECK} and {@link #DEPLOY}, and returns the result. Blocks.
     *
     * @param pulled the id of each service's image
     */
    String deploy(JobContext job, DeployOrder order, Map<String, String> pulled) throws InterruptedException {
        if (versionOf(job.resources(), job, order.id()).isEmpty()) {
            job.stage(CHECK);
            steps.run(job, "begin", ProjectPlan.command("deploy", order.id(), "name " + order.name(), changes -> {
                ProjectOperations.requireNewest(job, changes.resources(), order.name());
                new ProjectPlan(order, pulled, changes.context(), seals)
                        .whyNoRoom()
                        .ifPresent(why -> {
                            throw ProjectOperations.failed("no_room", why + " Nothing was changed.");
                        });
                var _ = order.begin(changes, attemptOf(job), pulled, seals);
            }));
        }
        Optional<ProjectVersion> begun = versionOf(job.resources(), job, order.id());
        if (begun.isEmpty() || begun.get().isDeployed()) {
            return "Project '%s' is deployed."
                    .formatted(order.name()); // an earlier run has ended just before its report
        }
        ProjectVersion version = begun.get();
        List<ProjectVersion> versions = ProjectVersion.list(job.resources().view(), order.id());
        Optional<ProjectVersion> previous =
                versions.stream().filter(ProjectVersion::isDeployed).findFirst();
        var target = new ProjectTarget(
                order.id(),
                order.name(),
                version.open(order.id(), seals),
                version.images(),
                previous.or(() -> versions.stream().skip(1).findFirst()).map(each -> each.open(order.id(), seals)),
                versions.stream()
                        .filter(each -> version.rollbackTo().equals(Optional.of(each.number())))
                        .findFirst());
        if (version.phase() != DeployPhase.DEPLOYING) {
            throw failure(job, target, previous);
        }
        var rollout = new ProjectRollout(this, job, target, ProjectRollout.Direction.FORWARD);
        String result;
        try {
            job.stage(DEPLOY);
            if (order.takeover().isPresent()) {
                order.takeover().get().run(this, job, target);
            }
            rollout.run();
            result = finish(job, target, version, previous);
        } catch (ProblemException e) {
            job.confirmLeadership(); // the next master goes on instead
            Optional<String> noWayBack = previous.flatMap(old -> whyNoRollback(job, target, old));
            record(
                    job,
                    order.id(),
                    previous.isPresent() && noWayBack.isEmpty() ? DeployPhase.ROLLING_BACK : DeployPhase.FAILED,
                    e.problem().message() + noWayBack.map(" "::concat).orElse(""));
            throw failure(job, target, previous);
        }
        if (rollout.notServed().isPresent()) {
            throw RolloutJob.notServed(result + " " + rollout.notServed().get());
        }
        return result;
    }

    private static Optional<String> whyNoRollback(JobContext job, ProjectTarget target, ProjectVersion previous) {
        if (job.spec().type().equals(ProjectInPlaceJob.TYPE)) {
            return Optional.of("It was not rolled back, because the version before belongs to other data.");
        }
        return Optional.of(ClusterVersion.NOT_ROLLED_BACK)
                .filter(_ -> mayBeOlderThanData(job.resources(), target, previous));
    }

    private static boolean mayBeOlderThanData(Resources resources, ProjectTarget target, ProjectVersion version) {
        return RecoveryRecord.happenedSince(resources.view(), version.createdAt())
                && target.definition().services().stream()
                        .flatMap(service -> target.existing(resources, service.name()).stream())
                        .anyMatch(service ->
                                service.spec().definition().shape() instanceof WorkloadShape.StatefulService);
    }

    /**
     * A deploy that has changed no service leaves no version. The current one gets its files, whose comments may be
     * new.
     */
    private String finish(
            JobContext job, ProjectTarget target, ProjectVersion version, Optional<ProjectVersion> previous)
            throws InterruptedException {
        boolean same = previous.filter(old -> old.number() == version.number() - 1
                                && old.images().equals(version.images()))
                        .isPresent()
                && target.previous()
                        .map(old -> Json.text(old.withOrigin(target.definition().origin())))
                        .equals(Optional.of(Json.text(target.definition())));
        if (same) {
            steps.run(
                    job,
                    "unchanged",
                    ProjectPlan.command(
                            "deploy",
                            target.id(),
                            "name %s, unchanged".formatted(target.name()),
                            changes -> changes.add(changes.context()
                                    .newTransaction()
                                    .delete(version.row(target.id()))
                                    .put(
                                            previous.orElseThrow().row(target.id()),
                                            previous.orElseThrow().withDefinition(version.definition())))));
            return "Project '%s' is %s and stays at version %d."
                    .formatted(
                            target.name(),
                            ProjectDefinitions.isStopped(target.definition()) ? "stopped" : "healthy",
                            version.number() - 1);
        }
        record(job, target.id(), DeployPhase.DEPLOYED, "");
        return (ProjectDefinitions.isStopped(target.definition())
                        ? "Project '%1$s' is stopped, at version %2$d. Start it with: covey project start %1$s"
                        : "Project '%s' runs version %d.")
                .formatted(target.name(), version.number());
    }

    /** Rolls the project back if that is due, and returns the operation's failure. */
    private ProblemException failure(JobContext job, ProjectTarget failed, Optional<ProjectVersion> previous)
            throws InterruptedException {
        ProjectVersion version = versionOf(job.resources(), job, failed.id()).orElseThrow();
        if (version.phase() != DeployPhase.ROLLING_BACK || previous.isEmpty()) {
            return ProjectOperations.failed("deploy_failed", version.why());
        }
        int number = previous.get().number();
        job.log(version.why());
        job.log("All services return to version %d.".formatted(number));
        var target = new ProjectTarget(
                failed.id(),
                failed.name(),
                previous.get().open(failed.id(), seals),
                previous.get().images(),
                Optional.of(failed.definition()),
                previous);
        String outcome = "The project was rolled back to version %d. %s".formatted(number, version.why());
        DeployPhase phase = DeployPhase.ROLLED_BACK;
        try {
            steps.run(
                    job,
                    "prepare back",
                    ProjectPlan.command(
                            "deploy", target.id(), "name " + target.name(), new DeploySteps(target, seals)::prepare));
            new ProjectRollout(this, job, target, ProjectRollout.Direction.BACK).run();
        } catch (ProblemException e) {
            job.confirmLeadership();
            phase = DeployPhase.FAILED;
            outcome = "The deploy has failed, and version %d is not healthy either. %s"
                    .formatted(number, e.problem().message());
        }
        record(job, failed.id(), phase, outcome);
        return ProjectOperations.failed("deploy_failed", outcome);
    }

    private void record(JobContext job, String project, DeployPhase phase, String why) throws InterruptedException {
        steps.run(
                job,
                phase.name(),
                ProjectPlan.command(
                        "deploy",
                        project,
                        "name %s, %s".formatted(job.spec().subject(), EnumNames.of(phase)),
                        changes -> {
                            updateVersion(
                                    changes,
                                    job,
                                    project,
                                    version -> version.withPhase(phase).withWhy(why));
                            boolean deployed = phase == DeployPhase.DEPLOYED;
                            ProjectVersion.list(changes.resources().view(), project).stream()
                                    .filter(version -> version.isDeployed() == deployed)
                                    .skip(deployed ? KEPT_DEPLOYED : KEPT_OTHERS)
                                    .forEach(old -> changes.add(
                                            changes.context().newTransaction().delete(old.row(project))));
                        }));
    }

    static String attemptOf(JobContext job) {
        return job.operation() + " " + job.spec().attempt();
    }

    /** Returns the version that a job's attempt deploys to the project with this id, once it has begun. */
    static Optional<ProjectVersion> versionOf(Resources resources, JobContext job, String project) {
        return ProjectVersion.list(resources.view(), project).stream()
                .filter(version -> version.attempt().equals(attemptOf(job)))
                .findFirst();
    }

    /** Changes the version that a job's attempt deploys. */
    static void updateVersion(
            ChangeSequence changes, JobContext job, String project, UnaryOperator<ProjectVersion> change) {
        ProjectVersion version = versionOf(changes.resources(), job, project).orElseThrow();
        String row = version.row(project);
        changes.add(changes.context()
                .newTransaction()
                .expect(row, changes.resources().view().get(row).orElseThrow().modRevision())
                .put(row, change.apply(version)));
    }
}
