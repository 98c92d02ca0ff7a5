package dev.covey.simulation;

import dev.covey.master.cluster.upgrade.NodeRebootClient;
import dev.covey.master.cluster.upgrade.RebootJob;
import dev.covey.master.elastic.ElasticProduct;
import dev.covey.master.elastic.clusters.RolloutJob;
import dev.covey.master.elastic.projects.LateRollbackJob;
import dev.covey.master.elastic.projects.ProjectBackupJob;
import dev.covey.master.elastic.projects.ProjectControlJob;
import dev.covey.master.elastic.projects.ProjectDeleteJob;
import dev.covey.master.elastic.projects.ProjectDeployJob;
import dev.covey.master.elastic.projects.ProjectInPlaceJob;
import dev.covey.master.elastic.projects.ProjectRestoreJob;
import dev.covey.master.guests.backups.BackupServices;
import dev.covey.master.guests.backups.RepositoryJob;
import dev.covey.master.guests.images.ImagePullJob;
import dev.covey.master.guests.images.ImageReceiver;
import dev.covey.master.guests.images.ManifestCache;
import dev.covey.master.guests.volumes.VolumeAction;
import dev.covey.master.guests.volumes.VolumeJob;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.BulkJob;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.master.vpn.imported.ImportedUserWrites;
import dev.covey.master.vpn.users.UserKind;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.simulation.client.ScriptCommandParser;
import dev.covey.simulation.master.JobHost;
import dev.covey.simulation.master.JobThread;
import dev.covey.simulation.master.ThreadedJobs;
import dev.covey.simulation.store.SimulatedQuorum;
import dev.covey.simulation.worker.SimulatedImages;
import dev.covey.simulation.worker.SimulatedRepository;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Wires the real jobs for projects, volumes, backups, reboots and bulk changes to a simulated master. For one thread.
 */
final class DataJobs implements AutoCloseable {
    private final SimulatedWorld world;
    private final ThreadedJobs threads = new ThreadedJobs();
    private final SimulatedRepository repository;

    /** Its threads only pass messages between a job and a worker, while that job has the turn. */
    private final TaskRunner tasks = new TaskRunner("requests");

    DataJobs(SimulatedWorld world, SimulatedRepository repository) {
        this.repository = repository;
        this.world = world;
    }

    List<OperationJob> on(JobHost host) {
        return threads.on(host, this::jobs);
    }

    private List<OperationJob> jobs(JobThread thread) {
        JobHost host = thread.host();
        Clock clock = host.body().clock();
        StoreSealer seals = ScriptCommandParser.SEALS;
        JobCommandRunner steps = thread.commands();
        BlobStore blobs = SimulatedImages.blobs();
        NodeRequestBroker broker = new SimulatedNodeRequests(world, thread, repository, tasks).broker();
        var deploys = new ProjectDeployJob(
                new ImagePullJob(new ImageReceiver(broker, steps, blobs), seals::open, new ManifestCache(), clock),
                new RolloutJob(broker, clock, host.time(), thread::pause),
                steps,
                seals);
        var backups = new BackupServices(new ImageReceiver(broker, steps, blobs), seals, clock, tasks, thread::pause);
        List<OperationJob> all = new ArrayList<>(List.of(
                deploys,
                new LateRollbackJob(deploys),
                new BulkJob(
                        ImportedUserWrites.addTo(UserKind.declare(seals), seals), steps, seals, clock, thread::pause),
                new ProjectDeleteJob(steps, thread::pause),
                new ProjectControlJob(ProjectControlJob.Action.STOP, steps, seals, clock, thread::pause),
                new ProjectControlJob(ProjectControlJob.Action.RESTART, steps, seals, clock, thread::pause),
                new RebootJob(
                        new NodeRebootClient(broker),
                        steps,
                        new SimulatedQuorum(host.body().machine(), world.group()),
                        clock,
                        thread::pause,
                        world.products().workloads(new ClusterMetrics())),
                new ProjectBackupJob(backups),
                new ProjectRestoreJob(backups, deploys),
                new ProjectInPlaceJob(backups, deploys)));
        Stream.of(VolumeAction.values()).forEach(action -> all.add(new VolumeJob(action, broker, steps)));
        all.addAll(RepositoryJob.all(backups, ElasticProduct.BACKUP_SUBJECTS));
        return all;
    }

    @Override
    public void close() {
        threads.close();
        tasks.close();
    }
}
