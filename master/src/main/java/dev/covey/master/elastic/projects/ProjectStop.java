package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.control.StopPlanner;
import dev.covey.master.guests.backups.BackupFill;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.trash.TrashBin;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stops all services and jobs of a project while its data is replaced. Its methods are for the job's thread. */
record ProjectStop(BackupFill fill, Resource<ProjectSpec, NoStatus> project) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** Returns the members and the runs of a project's services and jobs. */
    static Stream<Resource<WorkerInstanceSpec, InstanceStatus>> instances(Resources resources, ProjectSpec project) {
        return resources.stream(GuestKinds.WORKER_INSTANCE).filter(instance -> isOf(project, instance.spec()));
    }

    static boolean isOf(ProjectSpec project, WorkerInstanceSpec instance) {
        return instance.owner()
                .filter(owner -> !owner.isBastion() && project.owns(owner.cluster()))
                .isPresent();
    }

    /** Runs the exchange once nothing runs. The project then stays stopped, unless no data was replaced. */
    void around(BackupFill.Work exchange) throws InterruptedException {
        JobContext job = fill.job();
        JobCommandRunner steps = fill.services().steps();
        Collection<String> services = project.spec().services().values();
        List<String> running = steps.once(
                        job,
                        "services",
                        () -> services.stream()
                                .flatMap(id -> job.resources().get(ElasticKinds.ELASTIC_CLUSTER, id).stream())
                                .filter(service -> !service.spec().definition().stopped())
                                .map(Resource::id)
                                .collect(Collectors.joining("\n")))
                .lines()
                .toList();
        boolean exchanged = false;
        try {
            var _ = steps.once(job, "stopped", () -> {
                setStopped(running, true);
                job.log("The services stop.");
                while (services.stream().anyMatch(id -> StopPlanner.isStopping(job.resources(), id))) {
                    fill.services().pause().accept(POLL_INTERVAL);
                    job.step();
                }
                exchange.run();
                return "";
            });
            exchanged = true;
        } finally {
            if (!exchanged && !job.isSuspended() && !hasReplaced()) {
                setStopped(running, false);
            }
        }
    }

    private void setStopped(List<String> ids, boolean stopped) throws InterruptedException {
        fill.commit(
                "services " + stopped,
                project.key(),
                changes -> changes.write(builder -> mark(changes.resources(), ids, stopped, builder)));
    }

    /** Lets the services and jobs with these ids stop, or start again. */
    static void mark(Resources resources, Collection<String> ids, boolean stopped, TransactionBuilder builder) {
        ids.stream()
                .flatMap(id -> resources.get(ElasticKinds.ELASTIC_CLUSTER, id).stream())
                .forEach(service -> builder.update(
                        service,
                        new ElasticClusterSpec(service.spec().definition().withStopped(stopped))));
    }

    /** Adds to the exchange that no service starts, or returns to, a version that belongs to the other data. */
    void forgetVersions(CommandContext context, TrashBin bin) {
        Resources resources = context.resources();
        TransactionBuilder builder = bin.builder();
        for (String id : project.spec().services().values()) {
            resources
                    .view()
                    .get(ElasticState.row(id))
                    .ifPresent(row -> builder.expect(row.key(), row.modRevision())
                            .put(row.decode(ElasticState.class)
                                    .withProven(Optional.empty())
                                    .put(id)));
        }
        instances(resources, project.spec()).forEach(instance -> {
            InstanceMigration.requireNone(resources, instance, builder);
            builder.delete(instance);
        });
    }

    /** Returns whether the job has put data into the trash. */
    boolean hasReplaced() {
        Resources resources = fill.job().resources();
        Instant began = resources
                .require(CoreKinds.OPERATION, fill.job().operation())
                .meta()
                .createdAt();
        return resources.stream(CoreKinds.TRASH)
                .anyMatch(entry -> entry.spec().subject().equals(project.key().toString())
                        && !entry.meta().createdAt().isBefore(began));
    }
}
