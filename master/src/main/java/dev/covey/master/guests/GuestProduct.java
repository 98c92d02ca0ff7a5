package dev.covey.master.guests;

import dev.covey.master.cluster.ApiBuilder;
import dev.covey.master.cluster.DispatchBuilder;
import dev.covey.master.cluster.JobDependencies;
import dev.covey.master.cluster.Product;
import dev.covey.master.cluster.TermBuilder;
import dev.covey.master.cluster.backups.DataBackup;
import dev.covey.master.cluster.firewall.rules.FirewallSource;
import dev.covey.master.cluster.monitoring.MetricsSource;
import dev.covey.master.cluster.watch.WatchRule;
import dev.covey.master.cluster.workloads.ProductWorkloads;
import dev.covey.master.guests.archives.ArchiveEndpoints;
import dev.covey.master.guests.archives.InstanceCopyJob;
import dev.covey.master.guests.archives.VolumeUploadEndpoints;
import dev.covey.master.guests.backups.BackupServices;
import dev.covey.master.guests.backups.BackupSubject;
import dev.covey.master.guests.backups.GuestDataBackup;
import dev.covey.master.guests.backups.InPlaceEndpoints;
import dev.covey.master.guests.backups.InstanceBackupEndpoints;
import dev.covey.master.guests.backups.LostDataJob;
import dev.covey.master.guests.backups.LostDataRestores;
import dev.covey.master.guests.backups.RepositoryDataLoss;
import dev.covey.master.guests.backups.RepositoryEndpoints;
import dev.covey.master.guests.backups.RepositoryHealthRule;
import dev.covey.master.guests.backups.RepositoryJob;
import dev.covey.master.guests.backups.ScheduledRepositoryJobs;
import dev.covey.master.guests.backups.UndoRestoreJob;
import dev.covey.master.guests.images.ImageDownloadJob;
import dev.covey.master.guests.images.ImageEndpoints;
import dev.covey.master.guests.images.ImagePullJob;
import dev.covey.master.guests.images.ImageReceiver;
import dev.covey.master.guests.images.ManifestCache;
import dev.covey.master.guests.images.UnreadArchives;
import dev.covey.master.guests.instances.AutomaticVolumeController;
import dev.covey.master.guests.instances.FailureHistoryController;
import dev.covey.master.guests.instances.FlavorKind;
import dev.covey.master.guests.instances.InstanceAssignments;
import dev.covey.master.guests.instances.InstanceDataLoss;
import dev.covey.master.guests.instances.InstanceKind;
import dev.covey.master.guests.instances.KeypairKind;
import dev.covey.master.guests.instances.ProtectionController;
import dev.covey.master.guests.instances.status.InstanceHealthRule;
import dev.covey.master.guests.instances.status.InstancesController;
import dev.covey.master.guests.instances.status.OwnDiskReports;
import dev.covey.master.guests.instances.status.SingletonLeaseGranter;
import dev.covey.master.guests.instances.status.StandInLeaseEndpoint;
import dev.covey.master.guests.instances.tasks.InstanceConsoleEndpoints;
import dev.covey.master.guests.instances.tasks.SnapshotJob;
import dev.covey.master.guests.logs.LogSearch;
import dev.covey.master.guests.migration.DrainMigrationController;
import dev.covey.master.guests.migration.EvacuationBarrier;
import dev.covey.master.guests.migration.MigrationArbiter;
import dev.covey.master.guests.migration.MigrationEndpoints;
import dev.covey.master.guests.migration.MigrationJob;
import dev.covey.master.guests.migration.MigrationWatcher;
import dev.covey.master.guests.networks.GuestEgressAssigner;
import dev.covey.master.guests.networks.NetworkController;
import dev.covey.master.guests.networks.NetworkKind;
import dev.covey.master.guests.networks.SegmentAssignments;
import dev.covey.master.guests.networks.SegmentView;
import dev.covey.master.guests.networks.TunnelHealthRule;
import dev.covey.master.guests.placement.VolumeContactController;
import dev.covey.master.guests.placement.VolumeGrowthController;
import dev.covey.master.guests.placement.VolumeHealthRule;
import dev.covey.master.guests.secrets.SecretConsumer;
import dev.covey.master.guests.secrets.SecretKind;
import dev.covey.master.guests.trash.InstanceRestorer;
import dev.covey.master.guests.trash.RootRestorer;
import dev.covey.master.guests.trash.TrashAssignments;
import dev.covey.master.guests.trash.TrashSpaceController;
import dev.covey.master.guests.trash.TrashedGuestData;
import dev.covey.master.guests.trash.VolumeRestorer;
import dev.covey.master.guests.volumes.PoolEndpoints;
import dev.covey.master.guests.volumes.PoolJob;
import dev.covey.master.guests.volumes.RollbackTrash;
import dev.covey.master.guests.volumes.VolumeAction;
import dev.covey.master.guests.volumes.VolumeAssignments;
import dev.covey.master.guests.volumes.VolumeCopyReports;
import dev.covey.master.guests.volumes.VolumeDataLoss;
import dev.covey.master.guests.volumes.VolumeEndpoints;
import dev.covey.master.guests.volumes.VolumeJob;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.command.DataLossRule;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.operations.OperationScheduler;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Containers and virtual machines as a master runs them, with their images, volumes, networks, secrets and backups.
 * Read this class first. {@link GuestKinds} declares the records, and {@code node.agent.GuestComponent} is the worker's
 * side.
 *
 * @param secretConsumers what uses secrets besides single instances
 * @param backupSubjects find what a repository's schedule saves besides instances
 */
public record GuestProduct(List<SecretConsumer> secretConsumers, List<BackupSubject.Finder> backupSubjects)
        implements Product {
    @Override
    public Stream<HealthRule> healthRules() {
        return Stream.concat(
                Stream.of(
                        TunnelHealthRule.RULE,
                        VolumeHealthRule.RULE,
                        InstanceHealthRule.create(),
                        RepositoryHealthRule.REPOSITORIES,
                        RepositoryHealthRule.COVERAGE),
                // A fault of a pool or a network shows in the volumes, instances, nodes and tunnels that it affects.
                HealthRule.cannotFail(
                        GuestKinds.IMAGE,
                        GuestKinds.FLAVOR,
                        GuestKinds.POOL,
                        GuestKinds.KEYPAIR,
                        GuestKinds.SECRET,
                        GuestKinds.NETWORK,
                        GuestKinds.SEGMENT));
    }

    @Override
    public void addTo(ApiBuilder api) {
        CommandExecutor executor = api.executor();
        KindEndpoints kinds = api.kinds();
        StoreSealer seals = api.seals();
        NodeRequestBroker broker = api.broker();
        IdGenerator ids = api.ids();
        api.add(new ImageEndpoints(
                        executor,
                        kinds,
                        api.dependencies().machine().images(),
                        api.dependencies().outside().provisioner(),
                        ids)
                .endpoints());
        api.add(FlavorKind.declare(), FlavorKind.room(executor));
        api.add(KeypairKind.declare());
        api.add(new SecretKind(seals, secretConsumers).declare());
        api.add(NetworkKind.declare());
        api.views().add(GuestKinds.SEGMENT, (resource, spec, _) -> SegmentView.of(resource, spec));
        api.add(InstanceKind.declare(seals), InstanceKind.failures(executor));
        api.add(new InstanceConsoleEndpoints(executor, broker, ids).endpoints());
        api.add(new LogSearch(api.reader(), broker, api.dependencies().machine().time()).instanceEndpoint());
        api.add(new StandInLeaseEndpoint(
                        api.reader(),
                        executor.live(),
                        api.dependencies().machine().clock())
                .endpoint());
        api.add(new VolumeEndpoints(executor, kinds, ids).endpoints());
        api.add(new VolumeUploadEndpoints(executor, broker, ids).endpoints());
        api.add(new PoolEndpoints(executor, kinds, ids).endpoints());
        api.add(new MigrationEndpoints(executor, ids).endpoints());
        api.add(new ArchiveEndpoints(executor, broker, seals, ids).endpoints());
        api.add(new RepositoryEndpoints(executor, kinds, broker, seals, ids).endpoints());
        api.add(new InstanceBackupEndpoints(executor, broker, seals, ids).endpoints());
        api.add(new InPlaceEndpoints(executor, broker, seals, ids).endpoints());
        api.trash().add(new InstanceRestorer(), new RootRestorer(), new VolumeRestorer(), new RollbackTrash());
        api.trash().add(UndoRestoreJob.restorer(GuestKinds.INSTANCE), UndoRestoreJob.restorer(GuestKinds.VOLUME));
        api.trash().describeWith(TrashedGuestData::describe);
    }

    @Override
    public void addTo(TermBuilder term) {
        term.add(
                new InstancesController(term.liveness(), new MigrationArbiter()),
                new VolumeContactController(term.liveness()),
                new VolumeGrowthController(),
                new DrainMigrationController(),
                new AutomaticVolumeController(),
                new ProtectionController(),
                new TrashSpaceController(term.context().products().rowsLeftInTrash()),
                new OperationScheduler(new RollbackTrash()),
                new OperationScheduler(new UnreadArchives()),
                new FailureHistoryController(),
                new NetworkController(),
                new OperationScheduler(new LostDataRestores()),
                new OperationScheduler(new ScheduledRepositoryJobs()));
        term.onNodeHeard((engine, _) -> engine.requeue(InstancesController.NAME, InstancesController.ALL));
    }

    @Override
    public void addTo(DispatchBuilder dispatch) {
        dispatch.add((context, addresses) -> {
            addresses.addDependent(GuestKinds.VOLUME);
            return List.of(
                    new InstanceAssignments(context),
                    new SingletonLeaseGranter(context),
                    new GuestEgressAssigner(context, addresses::current),
                    new SegmentAssignments(),
                    new VolumeAssignments(dispatch.unsealer()),
                    new TrashAssignments(),
                    new VolumeCopyReports(context),
                    new OwnDiskReports(context),
                    new MigrationWatcher(context),
                    new EvacuationBarrier(context));
        });
    }

    @Override
    public List<OperationJob> jobs(JobDependencies jobs) {
        var images = new ImageReceiver(jobs.broker(), jobs.steps(), jobs.images());
        List<OperationJob> all = new ArrayList<>(List.of(
                new SnapshotJob(images, TaskRunner::pause),
                new ImagePullJob(images, jobs.seals()::open, new ManifestCache(), jobs.clock()),
                new ImageDownloadJob(jobs.steps(), jobs.images(), jobs.credentials(), jobs.clock()),
                new UnreadArchives.ReadJob(jobs.steps(), jobs.images()),
                new PoolJob(jobs.broker(), jobs.steps()),
                new MigrationJob(jobs.broker(), jobs.steps(), jobs.clock(), TaskRunner::pause)));
        Stream.of(VolumeAction.values()).forEach(action -> all.add(new VolumeJob(action, jobs.broker(), jobs.steps())));
        all.addAll(InstanceCopyJob.all(images, jobs.seals(), jobs.tasks()));
        all.addAll(RepositoryJob.all(BackupServices.of(jobs), backupSubjects));
        all.add(new LostDataJob(BackupServices.of(jobs)));
        return all;
    }

    @Override
    public Optional<DataBackup> dataBackup(JobDependencies jobs) {
        return Optional.of(new GuestDataBackup(BackupServices.of(jobs), backupSubjects));
    }

    @Override
    public Optional<ProductWorkloads> workloads(ClusterMetrics metrics) {
        return Optional.of(new GuestWorkloads());
    }

    @Override
    public List<DataLossRule> dataLossRules() {
        return Stream.of(
                        InstanceDataLoss.RULES,
                        VolumeDataLoss.RULES,
                        RepositoryDataLoss.RULES,
                        List.of(TrashedGuestData.LOST_ROOTS))
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public Optional<FirewallSource> firewall() {
        return Optional.of(new GuestFirewall());
    }

    @Override
    public Optional<MetricsSource> metrics() {
        return Optional.of((page, views) -> new GuestCollector(page, views).collect());
    }

    @Override
    public Optional<WatchRule> watchRule() {
        return Optional.of(new GuestWatchRule());
    }
}
