package dev.covey.master.cluster.deletion;

import dev.covey.master.cluster.backups.BackupJob;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Resource;
import dev.covey.model.cluster.BackupSchedule.BucketAccess;
import dev.covey.model.cluster.ClusterTombstone;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Deletes this cluster. Nothing is touched before the final backup is stored and verified. The next active master
 * resumes the job from its {@link DeletionRecord}.
 *
 * @param metrics tells which nodes are still connected
 * @param pause sleeps between checks
 */
public record ClusterDeletionJob(
        JobCommandRunner commands,
        BackupJob backups,
        ClusterMetrics metrics,
        Clock clock,
        Consumer<Duration> pause,
        NodeWorkloads workloads)
        implements OperationJob {

    private static final String BACKUP = "Write the final backup";
    private static final String CLOUDS = "Delete the clusters in OpenStack";
    private static final String NODES = "Stop the nodes";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration CLOUD_TIMEOUT = Duration.ofMinutes(15);
    private static final Duration WORKER_TIMEOUT = Duration.ofSeconds(30);

    @Override
    public String type() {
        return OperationSpec.CLUSTER_DELETE;
    }

    @Override
    public List<String> stages() {
        return List.of(BACKUP, CLOUDS, NODES);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        boolean force =
                context.parameters(StartClusterDeletion.Parameters.class).force();
        Optional<DeletionRecord> progress = DeletionRecord.of(
                        context.resources().view())
                .filter(record -> record.operation().equals(context.operation()));
        ClusterTombstone tombstone = progress.isPresent() ? progress.get().tombstone() : backUp(context, force);
        if (progress.filter(record -> record.committed()).isEmpty()) {
            deleteCloudClusters(context, force);
            commit(context, tombstone);
        }
        if (!await(context, WORKER_TIMEOUT, () -> connectedWorkers(context).isEmpty())) {
            connectedWorkers(context).forEach(name -> logUnreached(context, name));
        }
        context.log("To restore the cluster, run: " + tombstone.restoreCommand());
        return tombstone.summary();
    }

    private ClusterTombstone backUp(JobContext context, boolean force) throws InterruptedException {
        context.stage(BACKUP);
        // Up to ten minutes have passed since the request was checked.
        CommandPreconditions.unlocked(context.resources());
        StartClusterDeletion.checkNodesReady(context.resources(), force);
        BackupJob.VerifiedBackup backup = backups.saveVerified(context.resources());
        ClusterTombstone tombstone = new ClusterTombstone(
                backup.origin().savedAt(),
                context.spec().actor(),
                backup.location(),
                context.resources()
                        .require(CoreKinds.NODE, backup.origin().node())
                        .name(),
                backup.bucket().map(BucketAccess::endpoint).orElse(""),
                backup.bucket().map(BucketAccess::region).orElse(""));
        commands.run(context, "backup", new RecordDeletion(context.operation(), tombstone, false));
        context.log("Saved %s from node '%s'.".formatted(tombstone.backup(), tombstone.node()));
        return tombstone;
    }

    /** Stacks that outlived the cluster would keep costing money with nothing to manage them. */
    private void deleteCloudClusters(JobContext context, boolean force) throws InterruptedException {
        context.stage(CLOUDS);
        for (var deletion : workloads
                .ask(product -> product.externalDeletions(context.resources()).entrySet().stream())
                .toList()) {
            context.step();
            commands.run(context, deletion.getKey(), deletion.getValue());
        }
        if (!await(context, CLOUD_TIMEOUT, () -> stacks(context).isEmpty())) {
            String left = "OpenStack has not deleted these stacks: %s.".formatted(String.join(", ", stacks(context)));
            if (!force) {
                throw CommandPreconditions.conflict(
                        "stacks_remain",
                        left
                                + " The nodes keep running. Delete the cluster again later, or go ahead anyway (--force).");
            }
            context.log(left + " Delete them there.");
        }
    }

    private void commit(JobContext context, ClusterTombstone tombstone) throws InterruptedException {
        context.stage(NODES);
        context.resources().complete().list(CoreKinds.NODE).stream()
                .filter(node -> metrics.latest(node.id()).isEmpty())
                .forEach(node -> logUnreached(context, node.name()));
        commands.run(context, "commit", new RecordDeletion(context.operation(), tombstone, true));
    }

    private static void logUnreached(JobContext context, String node) {
        context.log(
                "Node '%s' does not respond. If Covey still runs there, run 'covey uninstall' on it.".formatted(node));
    }

    private List<String> connectedWorkers(JobContext context) {
        return context.resources().complete().list(CoreKinds.NODE).stream()
                .filter(node ->
                        !node.spec().mayVote() && metrics.latest(node.id()).isPresent())
                .map(Resource::name)
                .toList();
    }

    private List<String> stacks(JobContext context) {
        return workloads
                .ask(product -> product.externalResources(context.resources()).stream())
                .toList();
    }

    private boolean await(JobContext context, Duration timeout, BooleanSupplier condition) throws InterruptedException {
        long start = clock.nanos();
        while (!condition.getAsBoolean()) {
            if (clock.since(start).compareTo(timeout) > 0) {
                return false;
            }
            context.step();
            pause.accept(POLL_INTERVAL);
        }
        return true;
    }
}
