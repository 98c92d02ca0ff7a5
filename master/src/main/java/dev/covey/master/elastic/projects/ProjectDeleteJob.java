package dev.covey.master.elastic.projects;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Moves a project to the trash with its services, jobs, domains, files and network. Its volumes go only on request. */
public record ProjectDeleteJob(JobCommandRunner steps, Consumer<Duration> pause) implements OperationJob {
    static final String TYPE = "project-delete";

    private static final String STOP = "Move it to the trash";
    private static final String DELETE = "Remove its network and its files";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** Load balancers finish their requests first, for at most an hour. */
    private static final long MAX_POLLS = Duration.ofMinutes(70).dividedBy(POLL_INTERVAL);

    /** The id keeps a retry from deleting a newer project of the same name. */
    @StoredAt("parameters/project-delete")
    record Parameters(String project, String id, boolean volumes) {}

    /** Returns the first step, which is the whole deletion for users. A request plans it too, as its check. */
    static Command trashing(Parameters asked) {
        return ProjectPlan.command(
                "delete",
                asked.id(),
                "name " + asked.project(),
                changes -> changes.resources()
                        .get(ElasticKinds.PROJECT, asked.id())
                        .ifPresent(project -> TrashedProjects.move(changes, project, asked.volumes())));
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
        ProjectSpec owned = Json.read(
                Json.utf8(steps.once(
                        job,
                        "owned",
                        () -> Json.text(job.resources()
                                .get(ElasticKinds.PROJECT, asked.id())
                                .map(Resource::spec)
                                .orElse(ProjectSpec.EMPTY)))),
                ProjectSpec.class);
        ProjectOperations.requireNewest(job, job.resources(), asked.project());
        job.stage(STOP);
        steps.run(job, "trash", trashing(asked));
        for (long polls = 0; polls < MAX_POLLS && hasOrphans(job.resources(), owned.network()); polls++) {
            job.step();
            pause.accept(POLL_INTERVAL);
        }
        job.stage(DELETE);
        steps.run(job, "rest", ProjectPlan.command("delete", asked.id(), "name " + asked.project(), changes -> {
            DeploySteps.deleteUnusedSecrets(changes, owned);
            deleteNetwork(changes, owned.network());
        }));
        List<String> kept = ProjectVolumes.all(job.resources(), asked.id(), owned).values().stream()
                .map(PlacedVolume::name)
                .distinct()
                .toList();
        return "Project '%s' is in the trash. Its containers end within their stop_grace_period.%s Undo this with: covey trash restore project/%1$s"
                .formatted(
                        asked.project(),
                        kept.isEmpty() ? "" : " These volumes stay: %s.".formatted(String.join(", ", kept)));
    }

    private static boolean hasOrphans(Resources resources, String network) {
        return resources.list(GuestKinds.INSTANCE).stream()
                .map(Resource::spec)
                .anyMatch(instance -> !network.isEmpty()
                        && instance.setting().network().equals(network)
                        && instance.owner()
                                .filter(owner -> !resources.exists(CoreKinds.CLUSTER, owner.cluster()))
                                .isPresent());
    }

    /** A network stays if something outside the project has joined it. */
    private static void deleteNetwork(ChangeSequence changes, String network) {
        Resources resources = changes.resources();
        boolean joined = Stream.concat(
                        resources.list(GuestKinds.INSTANCE).stream().map(Resource::spec),
                        resources.list(ElasticKinds.ELASTIC_CLUSTER).stream()
                                .map(cluster -> cluster.spec().definition().member()))
                .anyMatch(template -> template.setting().network().equals(network));
        resources
                .get(GuestKinds.NETWORK, network)
                .filter(_ -> !joined)
                .ifPresent(
                        found -> changes.write(builder -> builder.expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE))
                                .expectUnchanged(Key.specPrefix(CoreKinds.CLUSTER))
                                .delete(found)));
    }
}
