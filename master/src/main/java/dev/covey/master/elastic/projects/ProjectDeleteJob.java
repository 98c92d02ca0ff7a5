package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.guests.volumes.DeleteVolume;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.elastic.ProjectSpec.OwnedVolume;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Deletes a project with its services, jobs, domains, files and network. Its volumes go only on request. */
public record ProjectDeleteJob(JobCommandRunner steps, Consumer<Duration> pause, StoreSealer seals)
        implements OperationJob {

    static final String TYPE = "project-delete";

    private static final String STOP = "Stop its services";
    private static final String DELETE = "Delete what it owns";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** Load balancers finish their requests first, for at most an hour. */
    private static final long MAX_POLLS = Duration.ofMinutes(70).dividedBy(POLL_INTERVAL);

    /** The id keeps a retry from deleting a newer project of the same name. */
    @StoredAt("parameters/project-delete")
    record Parameters(String project, String id, boolean volumes) {}

    /** Returns a sentence for each thing that a deletion destroys. */
    static List<String> losses(Resources resources, ProjectSpec project, boolean volumes) {
        return Stream.concat(
                        project.services().entrySet().stream()
                                .flatMap(service ->
                                        ProjectPlan.loss(resources, service.getKey(), service.getValue()).stream()),
                        volumesOf(resources, project)
                                .filter(_ -> volumes)
                                .map(volume -> "Volume '%s' is deleted, with its snapshots and its replica."
                                        .formatted(volume.name())))
                .toList();
    }

    static Stream<Resource<VolumeSpec, VolumeStatus>> volumesOf(Resources resources, ProjectSpec project) {
        return project.volumes().values().stream()
                .map(OwnedVolume::id)
                .distinct()
                .flatMap(id -> resources.get(GuestKinds.VOLUME, id).stream());
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(STOP, DELETE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext job) throws InterruptedException {
        Parameters asked = job.parameters(Parameters.class);
        var project = job.resources().get(ElasticKinds.PROJECT, asked.id());
        if (project.isEmpty()) {
            return "Project '%s' is deleted.".formatted(asked.project());
        }
        ProjectOperations.requireNewest(job, job.resources(), asked.project());
        job.stage(STOP);
        var nothing = new DeploySteps(
                new ProjectTarget(
                        asked.id(),
                        asked.project(),
                        new ProjectDefinition(List.of(), List.of()),
                        Map.of(),
                        Optional.empty(),
                        Optional.empty()),
                seals);
        steps.run(
                job,
                "services",
                ProjectPlan.command("delete", asked.id(), "name " + asked.project(), nothing::cleanUp));
        String network = project.get().spec().network();
        for (long polls = 0; polls < MAX_POLLS && hasOrphans(job.resources(), network); polls++) {
            job.step();
            pause.accept(POLL_INTERVAL);
        }
        job.stage(DELETE);
        steps.run(job, "project", ProjectPlan.command("delete", asked.id(), "name " + asked.project(), changes -> {
            nothing.cleanUp(changes);
            deleteRest(changes, asked);
        }));
        List<String> kept = volumesOf(job.resources(), project.get().spec())
                .filter(_ -> !asked.volumes())
                .map(Resource::name)
                .toList();
        return "Project '%s' is deleted. Its containers end within their stop_grace_period.%s"
                .formatted(
                        asked.project(),
                        kept.isEmpty() ? "" : " These volumes stay: %s.".formatted(String.join(", ", kept)));
    }

    private static boolean hasOrphans(Resources resources, String network) {
        return resources.list(GuestKinds.INSTANCE).stream()
                .map(Resource::spec)
                .anyMatch(instance -> instance.setting().network().equals(network)
                        && instance.owner()
                                .filter(owner -> !resources.exists(CoreKinds.CLUSTER, owner.cluster()))
                                .isPresent());
    }

    /** A network stays if something outside the project has joined it. */
    static void deleteRest(ChangeSequence changes, Parameters asked) {
        Resources resources = changes.resources();
        var project = resources.require(ElasticKinds.PROJECT, asked.id());
        volumesOf(resources, project.spec())
                .filter(_ -> asked.volumes())
                .toList()
                .forEach(volume -> changes.add(new DeleteVolume(volume.id())));
        if (!asked.volumes()) {
            KeptVolumes.mark(changes, project);
        }
        TransactionBuilder builder = changes.context()
                .newTransaction()
                .delete(project)
                .expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE))
                .expectUnchanged(Key.specPrefix(CoreKinds.CLUSTER));
        boolean joined = Stream.concat(
                        resources.list(GuestKinds.INSTANCE).stream().map(Resource::spec),
                        resources.list(ElasticKinds.ELASTIC_CLUSTER).stream()
                                .map(cluster -> cluster.spec().definition().member()))
                .anyMatch(template ->
                        template.setting().network().equals(project.spec().network()));
        resources
                .get(GuestKinds.NETWORK, project.spec().network())
                .filter(_ -> !joined)
                .ifPresent(builder::delete);
        ProjectVersion.list(resources.view(), asked.id()).forEach(version -> builder.delete(version.row(asked.id())));
        changes.add(builder);
    }
}
